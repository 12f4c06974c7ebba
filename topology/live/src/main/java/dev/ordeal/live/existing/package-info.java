/**
 * Clusters that already run: observed through their own ports, and disturbed only by commands that
 * their owner allows.
 */
@NullMarked
package dev.ordeal.live.existing;

import org.jspecify.annotations.NullMarked;
