package dev.ordeal.environment;

import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A wait for an environment to reach some state.
 *
 * @param check runs between two polls; an exception from it ends the wait
 * @param interval the pause between two polls
 */
public record Wait(World world, Moment deadline, Runnable check, Duration interval) {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(30);

  /** For a state that takes many seconds to reach, by members that need the CPU time. */
  private static final Duration SLOW_INTERVAL = Duration.ofMillis(150);

  public Wait(World world, Moment deadline, Runnable check) {
    this(world, deadline, check, POLL_INTERVAL);
  }

  /** A wait that only its deadline ends. */
  public Wait(World world, Moment deadline) {
    this(world, deadline, () -> {});
  }

  /** The same wait with fewer polls. */
  public Wait slowly() {
    return new Wait(world, deadline, check, SLOW_INTERVAL);
  }

  /**
   * Polls {@code condition} until it is true.
   *
   * @throws EnvironmentFailed with the message {@code failure} after the deadline
   */
  public void until(BooleanSupplier condition, String failure) {
    while (!condition.getAsBoolean()) {
      retry(failure);
    }
  }

  /**
   * Polls {@code missing} until it returns nothing, and tells the user meanwhile what it returns.
   *
   * @param subject completes "waiting for"
   * @throws EnvironmentFailed with what is still missing after the deadline
   */
  public void until(String subject, Supplier<List<String>> missing) {
    try (var waiting = Waiting.begin(world, subject)) {
      for (List<String> now = missing.get(); !now.isEmpty(); now = missing.get()) {
        String detail = String.join("; ", now);
        waiting.detail(detail);
        retry("timed out waiting for " + subject + ": " + detail);
      }
    }
  }

  /** Sleeps until the next poll, or fails with the message {@code failure} after the deadline. */
  void retry(String failure) {
    check.run();
    if (world.monotonic().isAfter(deadline)) {
      throw new EnvironmentFailed(failure);
    }
    world.sleep(interval);
  }
}
