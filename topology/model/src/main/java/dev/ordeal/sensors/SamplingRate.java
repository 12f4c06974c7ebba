package dev.ordeal.sensors;

import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.time.Duration;

/**
 * Decides whether a sensor samples at its full rate: for a time after a fault or an operation was
 * marked, the leader key changed, or a node began or ceased to commit.
 */
final class SamplingRate {
  private final World world;
  private final Duration span;
  private volatile Moment until;

  SamplingRate(World world, Duration span) {
    this.world = world;
    this.span = span;
    this.until = world.monotonic();
  }

  /** Returns whether the rate was low before. */
  synchronized boolean raise() {
    boolean calm = !isHigh();
    until = world.monotonic().plus(span);
    return calm;
  }

  boolean isHigh() {
    return until.since(world.monotonic()).isPositive();
  }
}
