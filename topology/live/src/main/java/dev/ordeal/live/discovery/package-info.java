/**
 * Finds the members, ports and settings of a user's Compose project by observing a running copy.
 * The decisions are pure functions of the observations.
 */
@NullMarked
package dev.ordeal.live.discovery;

import org.jspecify.annotations.NullMarked;
