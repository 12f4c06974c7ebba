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
 */
public record Wait(World world, Moment deadline, Runnable check) {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(30);

  /** A wait that only its deadline ends. */
  public Wait(World world, Moment deadline) {
    this(world, deadline, () -> {});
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
    world.sleep(POLL_INTERVAL);
  }
}
