package dev.ordeal.agent.postgres.connection;

import dev.ordeal.names.Lsn;

/** A server process that acts on its own copy of {@code synchronous_standby_names}. */
public sealed interface SyncRepProcess {
  /**
   * Whether it was blocked in a wait that follows its check for a reload, with no SIGHUP pending.
   * False if that is unknown.
   */
  boolean asleep();

  /**
   * Decides whether commits wait at all. It reloads between checkpoints, and while a spread
   * checkpoint is ahead of its schedule.
   *
   * @param checkpoint the last complete checkpoint or restartpoint
   */
  record Checkpointer(boolean asleep, Lsn checkpoint) implements SyncRepProcess {}

  /** Releases commits. In each pass of its loop it reloads, reads replies, and then sends WAL. */
  record Sender(long pid, boolean asleep, Lsn sent, Lsn flushed) implements SyncRepProcess {}
}
