package dev.ordeal.simulation.postgres;

import dev.ordeal.simulation.delays.Delays;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Writes checkpoints; on a replica, restartpoints. All are immediate, so it reloads the
 * configuration only between them.
 */
final class Checkpointer {
  private static final int FILES_OF_A_CHECKPOINT = 8;

  private final SimulatedPostmaster postmaster;
  private final SimulatedDataDirectory data;
  private final DataDisk disk;
  private final WalWriter wal;
  private final BooleanSupplier isPrimary;
  private final Runnable onReload;
  private final List<Runnable> afterThaw = new ArrayList<>();
  private boolean frozen;
  private boolean reloadPending;
  private int inProgress;
  private long completed;

  Checkpointer(
      SimulatedPostmaster postmaster,
      SimulatedDataDirectory data,
      DataDisk disk,
      WalWriter wal,
      BooleanSupplier isPrimary,
      Runnable onReload) {
    this.onReload = onReload;
    this.postmaster = postmaster;
    this.data = data;
    this.disk = disk;
    this.wal = wal;
    this.isPrimary = isPrimary;
  }

  /** Writes a checkpoint; {@code then} runs when it is written. */
  void checkpoint(Runnable then) {
    afterWriting(() -> {
      if (isPrimary.getAsBoolean()) {
        data.writeCheckpoint(false);
        wal.flush();
      } else {
        data.recoveredTo(data.replayedTo());
      }
      data.recycleWal();
      then.run();
    });
  }

  /** Ends the current segment. */
  void switchSegment() {
    long rest = Math.floorMod(-data.wal.end(), WriteAheadLog.SEGMENT_BYTES);
    if (rest > 0) {
      data.wal.write(data.timelines.current(), new WalChange.SegmentSwitch((int) rest));
      wal.flush();
    }
  }

  /** Writes the shutdown checkpoint of a primary; {@code then} runs once it is durable. */
  void shutDown(Runnable then) {
    afterWriting(() -> {
      data.tables.applyTo(data.wal, data.wal.end());
      data.writeCheckpoint(true);
      data.flushed = data.wal.end();
      data.state = SimulatedDataDirectory.SHUT_DOWN;
      then.run();
    });
  }

  private void afterWriting(Runnable work) {
    inProgress++;
    postmaster.after(
        postmaster.sample(Delays::checkpoint) + FILES_OF_A_CHECKPOINT * disk.slowerFsyncNanos(),
        () -> complete(work));
  }

  private void complete(Runnable work) {
    if (frozen) {
      afterThaw.add(work);
      return;
    }
    inProgress--;
    completed++;
    work.run();
    reloadIfPending();
  }

  /** SIGHUP. */
  void reload() {
    reloadPending = true;
    if (isAsleep()) {
      reloadIfPending();
    }
  }

  private void reloadIfPending() {
    if (reloadPending) {
      reloadPending = false;
      onReload.run();
    }
  }

  void freeze() {
    frozen = true;
  }

  void thaw() {
    frozen = false;
    List<Runnable> due = List.copyOf(afterThaw);
    afterThaw.clear();
    due.forEach(this::complete);
    if (isAsleep()) {
      reloadIfPending();
    }
  }

  /** The postmaster replaces the process. */
  void crash() {
    frozen = false;
    inProgress = 0;
    afterThaw.clear();
  }

  boolean isFrozen() {
    return frozen;
  }

  /** Whether a checkpoint makes no progress. */
  boolean isStuck() {
    return frozen && inProgress > 0;
  }

  boolean isAsleep() {
    return !frozen && inProgress == 0;
  }

  /** The number of its checkpoints. */
  long completed() {
    return completed;
  }
}
