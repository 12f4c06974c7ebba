package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.postgres.process.FileFailure;
import dev.ordeal.agent.postgres.process.ServerProcess;
import dev.ordeal.agent.postgres.storage.TimelineFiles;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Promotes a running replica.
 *
 * <p>PostgreSQL cannot cancel a promotion. The request ends a pause and an apply delay, and all WAL
 * in the archive and in {@code pg_wal} is replayed first, unless a recovery target is set.
 */
public final class ServerPromotion {
  /** The startup process is woken at this check, and then at doubling intervals. */
  private static final int FIRST_WAKE = 2;

  private final ServerComponents parts;
  private final ServerInspection inspection;
  private final ServerStop stop;
  private final PromotionTarget target;

  private volatile Optional<Request> requested = Optional.empty();

  /**
   * The last request to promote.
   *
   * @param startupProcess that has received it; empty if the server has not answered
   */
  private record Request(long starts, Optional<Long> startupProcess) {}

  public ServerPromotion(ServerOperations operations, WalArchive archive) {
    this.parts = operations.parts();
    this.inspection = operations.inspection();
    this.stop = operations.stop();
    this.target = new PromotionTarget(operations, archive);
  }

  /** The work that may take long; {@link #promote} or {@link #abandon} ends it. */
  public void prepare() {
    target.prepare();
  }

  /** The server remains a standby. */
  public void abandon() {
    target.release();
  }

  /**
   * Returns when the server accepts writes. If a child process of the server crashes meanwhile, the
   * server drops the promotion and continues as a replica; the caller then decides again.
   *
   * @param timeline number of the new timeline, or of the next one that is free on this member
   */
  public void promote(int timeline) {
    int ownTimeline =
        inspection.last().flatMap(server -> server.wal().timeline()).orElseGet(this::queryTimeline);
    parts.directory().releaseReserveIfFull();
    boolean skips = !awaitsEarlierAttempt() && skipTimelines(ownTimeline, timeline);
    long starts = parts.state().starts();
    try {
      awaitEndOfRecovery();
    } catch (SQLException e) {
      parts.directory().removePromoteSignal();
      if (skips && starts == parts.state().starts()) {
        endUnlessPromoted();
      }
      throw new PortFailure.Unavailable("could not promote PostgreSQL: " + e.getMessage(), e);
    } finally {
      inspection.promotionRequested();
    }
    target.putBack();
    target.release();
    parts.configuration().streamFrom(Optional.empty());
    try {
      parts.configuration().write(false);
    } catch (PortFailure e) {
      throw new PortFailure.Unavailable("promoted, but " + e.getMessage(), e);
    }
  }

  /**
   * Whether the server is about to complete an earlier request. One that is still working on it is
   * stopped: it may have chosen its timeline already, and the placeholders for this attempt would
   * then be archived after its history file.
   */
  private boolean awaitsEarlierAttempt() {
    Optional<Request> earlier = requested.filter(last -> last.starts() == parts.state().starts());
    if (earlier.isEmpty()) {
      return false;
    }
    if (!parts.directory().hasStandbySignal()) {
      return true;
    }
    try {
      Optional<Long> startup = earlier.get().startupProcess();
      if (startup.isPresent() && !startup.equals(parts.queries().startupInRecovery())) {
        // A crash has dropped the request, or the promotion has just ended.
        return !parts.directory().hasStandbySignal();
      }
    } catch (SQLException e) {
      throw new PortFailure.Unavailable("could not promote PostgreSQL: " + e.getMessage(), e);
    }
    endUnlessPromoted();
    throw new PortFailure.Unavailable("an earlier request to promote PostgreSQL has not ended");
  }

  /** The last inspection has none if the server has been started since it last answered. */
  private int queryTimeline() {
    try {
      return parts
          .query(LocalQueries.Session.WORK)
          .timeline()
          .orElseThrow(() -> new SQLException("its timeline is unknown"));
    } catch (SQLException e) {
      throw new PortFailure.Unavailable("could not promote PostgreSQL: " + e.getMessage(), e);
    }
  }

  /**
   * The archiver takes history files first, in ascending order, and passes over none. So no segment
   * of the new timeline is archived while recovery could stop at a gap before it.
   *
   * @return whether a number is skipped
   */
  private boolean skipTimelines(int ownTimeline, int claimed) {
    SortedMap<Integer, String> setAside = target.setAside();
    int next = setAside.isEmpty() ? claimed : Math.max(claimed, setAside.lastKey() + 1);
    TimelineFiles files = parts.directory().timelineFiles();
    files.skipped().reserve(ownTimeline, next);
    try {
      for (int skipped = ownTimeline + 1; files.folder().hasHistory(skipped); skipped++) {
        if (!setAside.containsKey(skipped)) {
          files.folder().queueHistory(skipped);
        }
      }
    } catch (IOException e) {
      throw FileFailure.of("update the archive status of a skipped timeline", e);
    }
    return next > ownTimeline + 1;
  }

  /**
   * A server that has restarted its processes aims at the last placeholder forever. And one that is
   * still being promoted would take a claimed number once the placeholders are removed.
   */
  private void endUnlessPromoted() {
    if (parts.postmaster().isAlive() && parts.directory().hasStandbySignal()) {
      stop.halt(StopMode.IMMEDIATE, Duration.ZERO);
    }
  }

  /** A new startup process shows that the server has restarted its processes. */
  private void awaitEndOfRecovery() throws SQLException {
    long starts = parts.state().starts();
    requested = Optional.of(new Request(starts, Optional.empty()));
    Optional<Long> startup = parts.queries().requestPromotion();
    if (startup.isEmpty()) {
      throw new SQLException("could not signal the postmaster");
    }
    requested = Optional.of(new Request(starts, startup));
    Optional<Long> inRecovery = startup;
    var conflicts = new RecoveryConflicts(parts, "the promotion");
    for (int checks = 1; inRecovery.equals(startup); checks++) {
      conflicts.endIfDue();
      if (checks >= FIRST_WAKE && Integer.bitCount(checks) == 1) {
        // A request that arrives during an attempt to connect is followed by the rest of
        // wal_retrieve_retry_interval (WaitForWALToBecomeAvailable).
        parts.postmaster().child(startup.get()).ifPresent(ServerProcess.Child::wake);
      }
      parts.pauseBetweenChecks();
      inRecovery = parts.queries().startupInRecovery();
    }
    if (inRecovery.isPresent()) {
      throw new SQLException("PostgreSQL restarted its processes during the promotion");
    }
  }
}
