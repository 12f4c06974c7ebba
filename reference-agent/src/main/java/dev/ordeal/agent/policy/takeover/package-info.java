/**
 * Fast failover: standbys replace a silent leader without waiting for its lease, by taking away its
 * ability to acknowledge commits. {@code reference-agent/FAST-FAILOVER.md} has the protocol. Pure.
 */
@NullMarked
package dev.ordeal.agent.policy.takeover;

import org.jspecify.annotations.NullMarked;
