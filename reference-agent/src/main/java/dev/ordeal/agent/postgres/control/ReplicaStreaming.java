package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.storage.PartialSegments;
import dev.ordeal.world.Moment;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Changes the upstream of a replica and removes incomplete WAL segments. */
public final class ReplicaStreaming {
  private static final String RECEIVERS =
      "SELECT count(*) FROM pg_stat_activity WHERE backend_type = 'walreceiver'";
  private static final Duration RECEIVER_STOP_LIMIT = Duration.ofSeconds(10);

  private final ServerComponents parts;
  private final ConfigurationReload reload;
  private final ServerInspection inspection;

  public ReplicaStreaming(
      ServerComponents parts, ConfigurationReload reload, ServerInspection inspection) {
    this.parts = parts;
    this.reload = reload;
    this.inspection = inspection;
  }

  /**
   * Changes the upstream of a running replica. If the configuration cannot be written, as on a full
   * disk, the old upstream is kept so that the change is retried.
   */
  public void follow(Optional<Upstream> source) {
    Optional<Upstream> before = parts.configuration().upstream();
    parts.configuration().streamFrom(source);
    try {
      inspection
          .last()
          .flatMap(server -> server.wal().timeline())
          .ifPresent(parts.directory()::removeReservedTimelines);
      reload.rewrite(true);
    } catch (PortFailure e) {
      parts.configuration().streamFrom(before);
      throw e;
    }
  }

  /** Removes the segments found by {@link PartialSegments} and returns their names. */
  public List<String> removeFragments() {
    PartialSegments fragments = parts.directory().partialSegments();
    if (fragments.find().isEmpty()) {
      return List.of();
    }
    if (parts.postmaster().isAlive()) {
      stopReceiving();
    }
    return fragments.remove();
  }

  /**
   * Stops the WAL receiver: WAL received during the removal may be acknowledged and must not be
   * deleted.
   */
  private void stopReceiving() {
    follow(Optional.empty());
    Moment end = parts.world().monotonic().plus(RECEIVER_STOP_LIMIT);
    try {
      while (!parts.sessions().work().text(RECEIVERS).equals("0")) {
        if (parts.world().monotonic().isAfter(end)) {
          throw new PortFailure.Unavailable(
              "timed out waiting for the WAL receiver to stop; see the PostgreSQL log");
        }
        parts.pauseBetweenChecks();
      }
    } catch (SQLException e) {
      throw new PortFailure.Unavailable("could not stop the WAL receiver: " + e.getMessage(), e);
    }
  }
}
