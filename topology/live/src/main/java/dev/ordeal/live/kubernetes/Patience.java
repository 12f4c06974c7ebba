package dev.ordeal.live.kubernetes;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Waits with a deadline, for what only polling shows. */
final class Patience {
  private static final Duration USUAL_INTERVAL = Duration.ofMillis(250);

  private Patience() {}

  /** Something that may fail. */
  interface Call<T> {
    T run() throws IOException;
  }

  /**
   * Repeats {@code attempt} until it has a result.
   *
   * @return empty if it had none within {@code limit}
   */
  static <T> Optional<T> await(Duration limit, Call<Optional<T>> attempt) throws IOException {
    return await(limit, USUAL_INTERVAL, attempt);
  }

  /** The same for a condition. */
  static boolean holds(Duration limit, Call<Boolean> condition) throws IOException {
    return holds(limit, USUAL_INTERVAL, condition);
  }

  static boolean holds(Duration limit, Duration interval, Call<Boolean> condition)
      throws IOException {
    return await(limit, interval, () -> Optional.of(condition.run()).filter(met -> met))
        .isPresent();
  }

  private static <T> Optional<T> await(Duration limit, Duration interval, Call<Optional<T>> attempt)
      throws IOException {
    long end = System.nanoTime() + limit.toNanos();
    while (true) {
      Optional<T> result = attempt.run();
      if (result.isPresent() || System.nanoTime() - end >= 0) {
        return result;
      }
      try {
        Thread.sleep(interval);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted", e);
      }
    }
  }
}
