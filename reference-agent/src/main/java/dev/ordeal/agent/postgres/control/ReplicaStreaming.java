package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.storage.WalFolder;
import dev.ordeal.world.Moment;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Changes the upstream of a replica and removes incomplete WAL segments. */
public final class ReplicaStreaming {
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
          .ifPresent(parts.directory().timelineFiles()::removeReservedTimelines);
      reload.rewrite(true);
    } catch (PortFailure e) {
      parts.configuration().streamFrom(before);
      throw e;
    }
  }

  /** Removes the segments of {@link WalFolder#hasFragments} and returns their names. */
  public List<String> removeFragments() {
    WalFolder wal = parts.directory().timelineFiles().folder();
    if (!wal.hasFragments()) {
      return List.of();
    }
    if (parts.postmaster().isAlive()) {
      stopReceiving();
    }
    return wal.removeFragments();
  }

  /**
   * Stops the WAL receiver: WAL received during the removal may be acknowledged and must not be
   * deleted.
   */
  private void stopReceiving() {
    follow(Optional.empty());
    Moment end = parts.world().monotonic().plus(RECEIVER_STOP_LIMIT);
    try {
      while (parts.queries().hasWalReceiver()) {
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
