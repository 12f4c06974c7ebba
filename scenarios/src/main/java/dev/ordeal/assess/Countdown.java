package dev.ordeal.assess;

import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Estimates the time that an assessment still needs, over all its stages. It corrects the estimate
 * by how the finished runs compared with theirs.
 */
final class Countdown {
  /** Keeps one unusual run from deciding the correction. */
  private static final double INERTIA_SECONDS = 600;

  private final World world;
  private final Supplier<Double> remaining;
  private final Moment start;
  private double expectedSoFar;
  private Optional<Double> last = Optional.empty();

  /**
   * @param remaining the usual seconds of all runs that have no result yet
   */
  Countdown(World world, Supplier<Double> remaining) {
    this.world = world;
    this.remaining = remaining;
    start = world.monotonic();
  }

  Duration left() {
    double now = remaining.get();
    last.ifPresent(earlier -> expectedSoFar += Math.max(0, earlier - now));
    last = Optional.of(now);
    double elapsed = world.monotonic().since(start).toMillis() / 1e3;
    return Duration.ofSeconds(
        Math.round(now * (elapsed + INERTIA_SECONDS) / (expectedSoFar + INERTIA_SECONDS)));
  }
}
