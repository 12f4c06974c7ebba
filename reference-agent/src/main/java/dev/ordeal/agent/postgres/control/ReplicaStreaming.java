package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.connection.ServerAnswer;
import dev.ordeal.agent.postgres.storage.WalFolder;
import dev.ordeal.world.Moment;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Changes the upstream of a replica and removes incomplete WAL segments.
 *
 * <p>A vote requires that no WAL receiver runs or can start. The startup process reaches the wait
 * event {@code RecoveryRetrieveRetryInterval} only when none streams, and reloads after that wait,
 * before it requests another. A receiver publishes its flush position before it reports it to the
 * primary, so the vote covers every commit that was confirmed as flushed.
 */
public record ReplicaStreaming(
    ServerComponents parts, ConfigurationReload reload, ServerInspection inspection) {
  private static final Duration RECEIVER_STOP_LIMIT = Duration.ofSeconds(10);

  /** The state of recovery that the removal of an upstream waits for. */
  private enum Replay {
    COMPLETE,
    /** Enough before a promotion, which ends the pause. */
    COMPLETE_OR_PAUSED;

    boolean isReached(LocalQueries queries) throws SQLException {
      return queries.sleepsWithoutUpstream()
          || (this == COMPLETE_OR_PAUSED && queries.pausesWithoutUpstream());
    }
  }

  /**
   * Changes the upstream of a running replica. If the configuration cannot be written, as on a full
   * disk, the new upstream is not recorded, so that the change is retried.
   */
  public void follow(Optional<Upstream> source) {
    inspection
        .last()
        .flatMap(server -> server.wal().timeline())
        .ifPresent(timeline -> parts.directory().timelineFiles().skipped().repair(timeline));
    Optional<Upstream> before = parts.configuration().upstream();
    parts.configuration().streamFrom(source);
    try {
      reload.rewrite(true);
    } catch (PortFailure e) {
      parts.configuration().streamFrom(before);
      throw e;
    }
  }

  /** Removes the upstream, and returns the end of the WAL once nothing more can be received. */
  public Server.Wal disconnect(Duration limit) {
    return withoutArchive(() -> removeUpstream(limit, Replay.COMPLETE));
  }

  /**
   * Turns the archive off for {@code work}: recovery never sleeps if {@code restore_command} takes
   * longer than {@code wal_retrieve_retry_interval}. A promotion needs it again, to find the
   * timelines that are in use.
   */
  private <T> T withoutArchive(Supplier<T> work) {
    if (!parts.configuration().dynamic().hasArchive()) {
      return work.get();
    }
    parts.configuration().suspendArchive();
    try {
      return work.get();
    } finally {
      parts.configuration().resumeArchive();
      reload.rewrite(true);
    }
  }

  /**
   * Waits until recovery sleeps. That no WAL receiver runs would not be enough: the startup process
   * may not have reloaded yet, and start another. The postmaster passes SIGHUP on to it before it
   * accepts the next connection.
   */
  private Server.Wal removeUpstream(Duration limit, Replay required) {
    Moment end = parts.world().monotonic().plus(limit);
    // Not undone after a failure: the server may still read the files.
    parts.configuration().streamFrom(Optional.empty());
    reload.rewriteAndReload();
    try {
      if (!parts.queries().answersNewConnection(limit)) {
        throw new PortFailure.Unavailable(
            "could not stop the WAL receiver: the postmaster does not answer");
      }
      var conflicts = new RecoveryConflicts(parts, "the stop of the WAL receiver");
      while (!required.isReached(parts.queries())) {
        if (parts.world().monotonic().isAfter(end)) {
          throw new PortFailure.Unavailable(
              "could not stop the WAL receiver yet: recovery is still replaying WAL, is paused,"
                  + " or reads the archive");
        }
        conflicts.endIfDue();
        parts.pauseBetweenChecks();
      }
      ServerAnswer answer = parts.query(LocalQueries.Session.WORK);
      return new Server.Wal(
          answer.timeline(), answer.position(), answer.received(), answer.replayed());
    } catch (SQLException e) {
      throw new PortFailure.Unavailable("could not stop the WAL receiver: " + e.getMessage(), e);
    }
  }

  public void endRecoveryConflict() {
    try {
      new RecoveryConflicts(parts, "synchronous replication").end();
    } catch (SQLException e) {
      throw new PortFailure.Unavailable(
          "could not check for conflicts with recovery: " + e.getMessage(), e);
    }
  }

  /** Removes the segments of {@link WalFolder#hasFragments} and returns their names. */
  public List<String> removeFragments() {
    WalFolder wal = parts.directory().timelineFiles().folder();
    if (!wal.hasFragments()) {
      return List.of();
    }
    if (!parts.postmaster().isAlive()) {
      return wal.removeFragments();
    }
    // WAL that is received or restored during the removal would be deleted with the segment.
    return withoutArchive(() -> {
      removeUpstream(RECEIVER_STOP_LIMIT, Replay.COMPLETE_OR_PAUSED);
      return wal.removeFragments();
    });
  }
}
