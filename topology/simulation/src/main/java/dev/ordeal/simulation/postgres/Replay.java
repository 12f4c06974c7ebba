package dev.ordeal.simulation.postgres;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The startup process of a standby: applies flushed WAL, but no commit before {@code
 * recovery_min_apply_delay} has passed. It also reads the archive, restarts the WAL receiver, and
 * ends recovery at a promotion or a shutdown; while it waits or is frozen, none of that happens.
 */
final class Replay {
  private final SimulatedPostmaster postmaster;
  private final SimulatedDataDirectory data;
  private final Deque<Waiter> waiters = new ArrayDeque<>();
  private final ArchiveAccess archive;
  private final List<Runnable> deferred = new ArrayList<>();
  private final int maxConnections;
  private boolean frozen;
  private boolean inConflict;
  private int archiveRequests;
  private long delayNanos;

  /** When the pending wake-up is due; 0 if there is none. */
  private long wakesAt;

  private record Waiter(long position, Runnable action) {}

  Replay(
      SimulatedPostmaster postmaster,
      SimulatedDataDirectory data,
      ArchiveAccess archive,
      int maxConnections) {
    this.maxConnections = maxConnections;
    this.archive = archive;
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
    if (isHeld()) {
      return;
    }
    data.tables.applyTo(data.wal, delayNanos == 0 ? data.flushed : dueUntil(), maxConnections);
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
    if (!isHeld() && isOutOfWal()) {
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
    inConflict = false;
    waiters.clear();
    wakesAt = 0;
  }

  /** Runs {@code work} now, or when the process goes on. */
  void run(Runnable work) {
    if (isHeld()) {
      deferred.add(work);
    } else {
      work.run();
    }
  }

  /** Looks for new history files in the archive, if there is one, and then runs {@code work}. */
  void afterArchive(Runnable work) {
    if (!data.files().restores()) {
      run(work);
      return;
    }
    archiveRequests++;
    archive.request(
        postmaster,
        reached ->
            run(() -> {
              archiveRequests--;
              reached.ifPresent(data.walFolder::restoreHistories);
              work.run();
            }));
  }

  /** Whether it can get removed WAL from the archive. */
  boolean canRestore() {
    return data.files().restores() && archive.state() == ArchiveAccess.State.WORKING;
  }

  void freeze() {
    frozen = true;
  }

  void thaw() {
    if (frozen) {
      frozen = false;
      resume();
    }
  }

  /** It waits for a session, and meanwhile acts neither on a reload nor on a promotion. */
  void beginConflict() {
    inConflict = true;
  }

  /** Returns whether there was a conflict. */
  boolean endConflict() {
    if (!inConflict) {
      return false;
    }
    inConflict = false;
    resume();
    return true;
  }

  private boolean isHeld() {
    return frozen || inConflict;
  }

  private void resume() {
    advance();
    List<Runnable> missed = List.copyOf(deferred);
    deferred.clear();
    missed.forEach(this::run);
  }

  /** Whether the primary has more connections: the server must restart, and exits if promoted. */
  boolean isPaused() {
    return data.files().hasStandbySignal() && data.tables.requiresMoreThan(maxConnections);
  }

  boolean isFrozen() {
    return frozen;
  }

  /** Whether it uses no CPU time, since it is frozen or paused, or waits. */
  boolean isIdle() {
    return isHeld() || archiveRequests > 0 || isPaused();
  }

  /** The process is killed and replaced. */
  void crash() {
    end();
    frozen = false;
    archiveRequests = 0;
    deferred.clear();
  }
}
