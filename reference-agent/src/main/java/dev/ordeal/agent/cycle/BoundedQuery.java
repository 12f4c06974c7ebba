package dev.ordeal.agent.cycle;

import dev.ordeal.world.Task;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a query that may not answer, with a limited wait. A query still running is not started
 * again: its result serves the next caller. Never block while holding a monitor: a blocked task
 * stalls the simulation.
 */
final class BoundedQuery<T> {
  private final TaskGroup group;
  private final String name;
  private final Supplier<T> query;
  private volatile Optional<T> last = Optional.empty();
  private @Nullable Task pending;

  BoundedQuery(TaskGroup group, String name, Supplier<T> query) {
    this.group = group;
    this.name = name;
    this.query = query;
  }

  /**
   * A fresh result if it arrives in time, otherwise the previous one; empty only before the first
   * one.
   */
  Optional<T> latest(Duration limit) {
    return fresh(limit).or(() -> last);
  }

  /** The previous result, without a query. */
  Optional<T> last() {
    return last;
  }

  /**
   * The result of a query that began after this call. One that is still running is waited for
   * first; {@code limit} applies to each of the two.
   */
  Optional<T> current(Duration limit) {
    return running().map(earlier -> earlier.join(limit)).orElse(true)
        ? fresh(limit)
        : Optional.empty();
  }

  /** A result that arrives in time; its query may have begun long before this call. */
  Optional<T> fresh(Duration limit) {
    Task task = begun();
    if (!task.join(limit)) {
      return Optional.empty();
    }
    ended(task);
    return last;
  }

  private synchronized Optional<Task> running() {
    return Optional.ofNullable(pending).filter(task -> !task.isDone());
  }

  private synchronized Task begun() {
    Task task = pending;
    if (task == null || task.isDone()) {
      task = group.spawnDedicated(name, () -> last = Optional.of(query.get()));
      pending = task;
    }
    return task;
  }

  private synchronized void ended(Task task) {
    if (pending == task) {
      pending = null;
    }
  }
}
