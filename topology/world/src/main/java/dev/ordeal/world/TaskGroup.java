package dev.ordeal.world;

/** Tasks that are killed and frozen together. */
public interface TaskGroup {
  String name();

  /**
   * Starts {@code work} as a task of this group. {@link Task#join} rethrows its uncaught error; in
   * the simulated world the error also ends the run.
   *
   * @throws IllegalStateException when the group has been killed
   */
  Task spawn(String taskName, Runnable work);

  /**
   * As {@link #spawn}, for a task that must run on time even if thousands of others are ready, or
   * that may hang in a file operation without delaying them. {@link #kill} does not end a socket
   * call of such a task.
   */
  default Task spawnDedicated(String taskName, Runnable work) {
    return spawn(taskName, work);
  }

  /** Ends every task of the group: none of them runs any further step. Idempotent. */
  void kill();

  /** Stops every task of the group at its next wait, until {@link #thaw}; clocks go on. */
  void freeze();

  void thaw();

  boolean isKilled();
}
