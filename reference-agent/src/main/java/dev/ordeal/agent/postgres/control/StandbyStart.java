package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.postgres.process.ServerProcess;
import dev.ordeal.agent.postgres.storage.ControlData;
import dev.ordeal.agent.postgres.storage.TimelineFiles;
import dev.ordeal.names.Lsn;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a standby on a timeline that continues its WAL. A starting server selects the newest
 * history file in {@code pg_wal} or the archive. If its WAL is not part of that timeline, it exits,
 * or waits forever for its checkpoint record. Once it runs, it ignores such a file.
 */
record StandbyStart(ServerComponents parts, ConfigurationReload reload, ControlData control) {
  private static final Logger LOG = LoggerFactory.getLogger(StandbyStart.class);
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  /**
   * @param start returns when the server accepts connections
   */
  void run(Runnable start) {
    removeForkedTimelines();
    if (!parts.configuration().dynamic().hasArchive()) {
      start.run();
    } else if (!startsWithArchive(start)) {
      LOG.warn(
          "starting PostgreSQL without restore_command: the newest timeline in the archive does not"
              + " continue the WAL of this node");
      parts.configuration().suspendArchive();
      try {
        start.run();
      } finally {
        parts.configuration().resumeArchive();
      }
      reload.rewrite(true);
    }
  }

  /** The server keeps the file that it has selected in {@code pg_wal}. */
  private boolean startsWithArchive(Runnable start) {
    var starting = new AtomicBoolean(true);
    parts.group().spawn("watch the timeline of the start", () -> endIfMisled(starting));
    try {
      start.run();
      return true;
    } catch (PortFailure.Refused e) {
      if (parts.state().get() != ServerState.START_FAILED || !removeForkedTimelines()) {
        throw e;
      }
      return false;
    } finally {
      starting.set(false);
    }
  }

  private void endIfMisled(AtomicBoolean starting) {
    while (starting.get()) {
      parts.world().sleep(CHECK_INTERVAL);
      try {
        if (starting.get()
            && !files().forked(control.latestTimeline(), end()).isEmpty()
            && starting.get()) {
          parts.postmaster().signal(ServerProcess.Signal.QUIT);
        }
      } catch (IOException e) {
        LOG.debug("could not read the timeline history files: {}", e.toString());
      }
    }
  }

  /** Returns whether there was one. */
  private boolean removeForkedTimelines() {
    boolean removed = files().removeForkedTimelines(control.latestTimeline(), end());
    files().skipped().repair(control.latestTimeline());
    return removed;
  }

  /** The position of a former primary is the start of a record that it needs. */
  private Lsn end() {
    return new Lsn(control.position().bytes() + (control.wasReplica() ? 0 : 1));
  }

  private TimelineFiles files() {
    return parts.directory().timelineFiles();
  }
}
