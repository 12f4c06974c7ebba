package dev.ordeal.simulation.postgres;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The startup process of a standby: applies flushed WAL, but no commit before {@code
 * recovery_min_apply_delay} has passed. While it waits, it does nothing else.
 */
final class Replay {
  private final SimulatedPostmaster postmaster;
  private final SimulatedDataDirectory data;
  private final Deque<Waiter> waiters = new ArrayDeque<>();
  private long delayNanos;

  /** When the pending wake-up is due; 0 if there is none. */
  private long wakesAt;

  private record Waiter(long position, Runnable action) {}

  Replay(SimulatedPostmaster postmaster, SimulatedDataDirectory data) {
    this.postmaster = postmaster;
    this.data = data;
  }

  /** Reads the delay, at the start of recovery and at a reload. */
  void configure() {
    delayNanos = data.files().applyDelay().toNanos();
    advance();
  }

  /** Applies what is flushed and due. */
  void advance() {
    data.tables.applyTo(data.wal, delayNanos == 0 ? data.flushed : dueUntil());
    while (!waiters.isEmpty() && waiters.getFirst().position <= data.replayedTo()) {
      waiters.removeFirst().action.run();
    }
  }

  /** The position up to which no commit has to wait; wakes up when the next one is due. */
  private long dueUntil() {
    for (int i = data.tables.applied();
        i < data.wal.size() && data.wal.at(i).end() <= data.flushed;
        i++) {
      WalRecord record = data.wal.at(i);
      long due = record.committedAt().orElse(-delayNanos) + delayNanos;
      if (due > postmaster.now()) {
        wakeAt(due);
        return record.start();
      }
    }
    return data.flushed;
  }

  private void wakeAt(long due) {
    if (due != wakesAt) {
      wakesAt = due;
      postmaster.after(
          due - postmaster.now(),
          () -> {
            if (due == wakesAt) {
              wakesAt = 0;
              advance();
            }
          });
    }
  }

  /**
   * Runs {@code action} once all WAL that is flushed now has been applied; only then does
   * PostgreSQL start or restart its WAL receiver.
   */
  void whenOutOfWal(Runnable action) {
    if (isOutOfWal()) {
      action.run();
    } else {
      waiters.add(new Waiter(data.flushed, action));
    }
  }

  boolean isOutOfWal() {
    return data.replayedTo() >= data.flushed;
  }

  /** Recovery ends, by a promotion, a crash or a shutdown. */
  void end() {
    waiters.clear();
    wakesAt = 0;
  }
}
