package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.cycle.PortFailure;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Promotes a running replica.
 *
 * <p>PostgreSQL cannot cancel a promotion. The request ends a pause and an apply delay, and all WAL
 * in the archive and in {@code pg_wal} is replayed first, unless a recovery target is set.
 */
public final class ServerPromotion {
  private final ServerComponents parts;
  private final ServerInspection inspection;

  public ServerPromotion(ServerComponents parts, ServerInspection inspection) {
    this.parts = parts;
    this.inspection = inspection;
  }

  /**
   * Returns when the server accepts writes. If a child process of the server crashes meanwhile, the
   * server drops the promotion and continues as a replica; the caller then decides again.
   *
   * @param timeline number of the new timeline, or of the next one that is free on this member
   */
  public void promote(int timeline) {
    int ownTimeline =
        inspection.last().flatMap(server -> server.wal().timeline()).orElse(timeline - 1);
    parts.directory().releaseReserveIfFull();
    parts.directory().timelineFiles().reserveTimelines(ownTimeline, timeline);
    try {
      awaitEndOfRecovery();
    } catch (SQLException e) {
      parts.directory().removePromoteSignal();
      throw new PortFailure.Unavailable("could not promote PostgreSQL: " + e.getMessage(), e);
    } finally {
      inspection.promotionRequested();
    }
    parts.configuration().streamFrom(Optional.empty());
    try {
      parts.configuration().write(false);
    } catch (PortFailure e) {
      throw new PortFailure.Unavailable("promoted, but " + e.getMessage(), e);
    }
  }

  /** A new startup process shows that the server has restarted its processes. */
  private void awaitEndOfRecovery() throws SQLException {
    Optional<Long> startup = parts.queries().requestPromotion();
    if (startup.isEmpty()) {
      throw new SQLException("could not signal the postmaster");
    }
    Optional<Long> inRecovery = startup;
    var conflicts = new RecoveryConflicts(parts, "the promotion");
    while (inRecovery.equals(startup)) {
      conflicts.endIfDue();
      parts.pauseBetweenChecks();
      inRecovery = parts.queries().startupInRecovery();
    }
    if (inRecovery.isPresent()) {
      throw new SQLException("PostgreSQL restarted its processes during the promotion");
    }
  }
}
