package dev.ordeal.simulation.postgres;

import dev.ordeal.environment.WalChain;
import java.util.List;

/**
 * The archiver process of a primary; it does nothing without {@code archive_mode}. A file that
 * cannot be archived holds up all later ones.
 */
final class Archiver {
  private static final long RETRY_NANOS = 1_000_000_000;

  private final SimulatedPostmaster postmaster;
  private final SimulatedDataDirectory data;
  private final ArchiveAccess access;
  private boolean busy;

  Archiver(SimulatedPostmaster postmaster, SimulatedDataDirectory data, ArchiveAccess access) {
    this.postmaster = postmaster;
    this.data = data;
    this.access = access;
  }

  /** The server has begun its current timeline. */
  void promoted() {
    int timeline = data.timelines.current();
    data.openSegment =
        data.timelines.history().getLast().at().bytes() / WriteAheadLog.SEGMENT_BYTES;
    if (data.files().archives()) {
      data.ready().add(WalChain.historyName(timeline), data.timelines.historyFile(timeline));
    }
  }

  /** Queues the segments that the primary has completed. */
  void flushed() {
    while (data.openSegment < data.flushed / WriteAheadLog.SEGMENT_BYTES) {
      long segment = data.openSegment++;
      if (data.files().archives()) {
        data.ready()
            .add(WalChain.segmentName(data.timelines.current(), segment), data.digest(segment));
        wake();
      }
    }
  }

  /** Archives the files that wait, and tries again until that succeeds. */
  void wake() {
    if (!busy && data.files().archives()) {
      next();
    }
  }

  private void next() {
    List<String> waiting = data.ready().names();
    busy = !waiting.isEmpty();
    if (busy) {
      access.request(
          postmaster,
          reached -> {
            if (reached
                .filter(archive -> data.ready().send(waiting.getFirst(), archive))
                .isEmpty()) {
              postmaster.after(RETRY_NANOS, this::next);
            } else {
              next();
            }
          });
    }
  }

  /** The postmaster replaces the process. */
  void crash() {
    busy = false;
  }

  /**
   * Archives the remaining files after the shutdown checkpoint. A command that fails is given up;
   * one that hangs keeps the server from ending.
   */
  void finish(Runnable then) {
    if (!data.files().archives()) {
      then.run();
      return;
    }
    flushed();
    data.awaitsArchiver = true;
    access.request(
        postmaster,
        reached -> {
          for (String name : data.ready().names()) {
            if (reached.filter(archive -> data.ready().send(name, archive)).isEmpty()) {
              break;
            }
          }
          data.awaitsArchiver = false;
          then.run();
        });
  }
}
