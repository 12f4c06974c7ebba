package dev.ordeal.world;

import java.time.Duration;

/**
 * What a simulated run may use before it is aborted, so that a runaway model ends with a message
 * instead of exhausting the machine.
 *
 * @param wakeUps how many wake-ups the run may have in total
 * @param virtualTime how far the virtual clock may go
 * @param wallTime how long the run may go without a wake-up, on the machine's clock: it ends a task
 *     that loops, or blocks on anything but its world. A run that is merely slow goes on.
 * @param queueLength how many wake-ups, or messages of one mailbox, may wait at once
 */
public record SimulationLimits(
    long wakeUps, Duration virtualTime, Duration wallTime, int queueLength) {
  /** Enough for an hour of an environment. */
  public static final SimulationLimits USUAL =
      new SimulationLimits(200_000_000, Duration.ofHours(2), Duration.ofMinutes(2), 1_000_000);

  public SimulationLimits withWakeUps(long limit) {
    return new SimulationLimits(limit, virtualTime, wallTime, queueLength);
  }

  public SimulationLimits withVirtualTime(Duration limit) {
    return new SimulationLimits(wakeUps, limit, wallTime, queueLength);
  }

  public SimulationLimits withWallTime(Duration limit) {
    return new SimulationLimits(wakeUps, virtualTime, limit, queueLength);
  }

  public SimulationLimits withQueueLength(int limit) {
    return new SimulationLimits(wakeUps, virtualTime, wallTime, limit);
  }
}
