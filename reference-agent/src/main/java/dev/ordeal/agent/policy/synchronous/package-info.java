/**
 * Synchronous and quorum mode: chooses the standbys, and the safe order in which the {@code sync}
 * key and {@code synchronous_standby_names} change.
 */
@NullMarked
package dev.ordeal.agent.policy.synchronous;

import org.jspecify.annotations.NullMarked;
