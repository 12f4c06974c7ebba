package dev.ordeal.world;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs at the timeout of a task's wait and decides how much longer the task waits.
 *
 * <p>Resuming the task at each timeout instead would double the task switches in the scenario of
 * {@code scenarios/benchmarks/measure --simulation}.
 */
final class TimeoutCallback {
  private final Scheduler scheduler;
  private final Supplier<Optional<Duration>> atLimit;
  private long end;
  private boolean over;
  private @Nullable Throwable failure;

  /**
   * @param end the instant of the first timeout
   */
  TimeoutCallback(Scheduler scheduler, long end, Supplier<Optional<Duration>> atLimit) {
    this.scheduler = scheduler;
    this.end = end;
    this.atLimit = atLimit;
  }

  /** The instant of the next timeout. */
  long end() {
    return end;
  }

  /** Calls the callback; whether the wait goes on. */
  boolean call() {
    try {
      Optional<Duration> more = atLimit.get();
      if (more.isPresent()) {
        end = scheduler.deadline(more.get());
      } else {
        over = true;
      }
    } catch (RuntimeException | Error error) {
      failure = error;
      over = true;
    }
    return !over;
  }

  /**
   * Whether the wait is over, after the callbacks of all timeouts that have passed.
   *
   * @throws RuntimeException if the callback threw it; an {@link Error} likewise
   */
  boolean isOver() {
    while (!over && scheduler.nowNanos() >= end) {
      call();
    }
    Throwable uncaught = failure;
    if (uncaught instanceof Error error) {
      throw error;
    }
    if (uncaught instanceof RuntimeException exception) {
      throw exception;
    }
    return over;
  }
}
