package dev.ordeal.simulation.postgres;

import dev.ordeal.simulation.delays.Delays;
import java.util.OptionalLong;

/** Writes and flushes WAL, with one fsync at a time for all records written before it began. */
final class WalWriter {
  private final SimulatedPostmaster postmaster;
  private final SimulatedDataDirectory data;
  private final DataDisk disk;
  private final Commits commits;
  private final Runnable onFlushed;
  private boolean flushing;

  /**
   * @param onFlushed runs after every flush
   */
  WalWriter(
      SimulatedPostmaster postmaster,
      SimulatedDataDirectory data,
      DataDisk disk,
      Commits commits,
      Runnable onFlushed) {
    this.postmaster = postmaster;
    this.data = data;
    this.disk = disk;
    this.commits = commits;
    this.onFlushed = onFlushed;
  }

  /** Writes a transaction; {@code committed} runs once the required servers have flushed it. */
  void write(WalChange change, Runnable committed) {
    WalRecord record =
        data.wal.write(data.timelines.current(), change, OptionalLong.of(postmaster.now()));
    commits.add(record.end(), committed);
    flush();
  }

  /** Whether a fault makes every fsync take longer. */
  boolean isOnSlowDisk() {
    return disk.slowerFsyncNanos() > 0;
  }

  /** A random duration of an fsync. */
  long fsyncNanos() {
    return postmaster.sample(Delays::fsync) + disk.slowerFsyncNanos();
  }

  /** Marks all WAL as flushed after an fsync that the sender has timed. */
  void flushed() {
    if (!flushing) {
      data.flushed = data.wal.end();
      onFlushed.run();
    }
  }

  /** Flushes all written WAL. */
  void flush() {
    if (flushing || data.wal.end() <= data.flushed) {
      return;
    }
    flushing = true;
    long target = data.wal.end();
    postmaster.after(
        fsyncNanos(),
        () -> {
          flushing = false;
          data.flushed = Math.max(data.flushed, Math.min(target, data.wal.end()));
          onFlushed.run();
          flush();
        });
  }

  /** Abandons the fsync in progress. */
  void crash() {
    flushing = false;
  }
}
