package dev.ordeal.sensors;

import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.time.Duration;

/**
 * Decides whether sensors sample at the full rate: for {@link #SPAN} after a fault or an operation
 * was marked or the leader key changed.
 */
final class SamplingRate {
  /** How long one event keeps the sampling rate high. */
  static final Duration SPAN = Duration.ofSeconds(10);

  private final World world;
  private volatile Moment until;

  SamplingRate(World world) {
    this.world = world;
    this.until = world.monotonic();
  }

  /**
   * Notes an event that raises the sampling rate.
   *
   * @return whether the rate was low before
   */
  synchronized boolean raise() {
    boolean calm = !isHigh();
    until = world.monotonic().plus(SPAN);
    return calm;
  }

  boolean isHigh() {
    return until.since(world.monotonic()).isPositive();
  }
}
