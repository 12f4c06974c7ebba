package dev.ordeal.containers.engine;

import java.time.Duration;
import java.time.Instant;

/**
 * The resource use of a container, as reported by the container engine.
 *
 * @param memoryBytes in use, without file pages that could be dropped at once; a node's data volume
 *     is memory and counts
 * @param cpuTime used since the container was started
 * @param at when it was counted
 */
public record PartUse(String part, long memoryBytes, Duration cpuTime, Instant at) {
  /** The share of one core that the container used since {@code earlier}; 1 is a whole core. */
  public double coresSince(PartUse earlier) {
    double used = cpuTime.minus(earlier.cpuTime).toNanos();
    return used / Duration.between(earlier.at, at).toNanos();
  }
}
