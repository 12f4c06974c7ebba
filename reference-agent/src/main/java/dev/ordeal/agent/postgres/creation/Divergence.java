package dev.ordeal.agent.postgres.creation;

import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.policy.model.WalComparison;
import dev.ordeal.agent.postgres.connection.LeaderConnection;
import dev.ordeal.agent.postgres.connection.ServerQuery;
import dev.ordeal.agent.postgres.control.ServerComponents;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.agent.postgres.storage.ControlData;
import dev.ordeal.agent.postgres.storage.TimelineFork;
import dev.ordeal.agent.postgres.storage.WrittenTimeline;
import dev.ordeal.names.Lsn;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;

/** Compares this member's WAL with the leader's timeline history. */
public final class Divergence {
  /** The end of a crashed primary's WAL is unknown: treat it as beyond any fork. */
  private static final Lsn BEYOND_ANY_FORK = new Lsn(-1);

  private Divergence() {}

  /** Compares the WAL of a running server with that of {@code leader}. */
  public static Optional<WalComparison> ofRunning(
      ServerComponents parts, ServerQuery here, Upstream leader) throws SQLException, IOException {
    Optional<Lsn> end = here.replayed().or(here::position);
    if (end.isEmpty() || here.timeline().isEmpty()) {
      return Optional.empty();
    }
    int timeline = here.timeline().get();
    Optional<Lsn> begin = parts.directory().timelineFiles().startOf(timeline);
    return Optional.of(
        compare(
            parts.settings(),
            leader,
            new TimelineFork.Here(
                timeline, begin, end.get(), false, parts.written().is(timeline))));
  }

  /** Compares the WAL of a stopped server with that of {@code leader}. */
  public static Optional<WalComparison> ofStopped(ServerComponents parts, Upstream leader)
      throws SQLException, IOException {
    Optional<ControlData> control = parts.controlFile().read();
    if (control.isEmpty()) {
      return Optional.empty();
    }
    Optional<Lsn> begin = parts.directory().timelineFiles().startOf(control.get().latestTimeline());
    return Optional.of(
        compare(parts.settings(), leader, whereItEnded(control.get(), begin, parts.written())));
  }

  private static WalComparison compare(
      ServerSettings settings, Upstream leader, TimelineFork.Here here) throws SQLException {
    return TimelineFork.compare(here, LeaderConnection.timelines(settings, leader));
  }

  /**
   * The end of a stopped server's WAL according to its control file.
   *
   * @param begin where its timeline begins
   */
  public static TimelineFork.Here whereItEnded(
      ControlData data, Optional<Lsn> begin, WrittenTimeline written) {
    boolean crashedPrimary = !data.isCleanlyStopped() && !data.wasReplica();
    return new TimelineFork.Here(
        data.latestTimeline(),
        begin,
        crashedPrimary ? BEYOND_ANY_FORK : data.position(),
        data.isShutDown(),
        written.is(data.latestTimeline()));
  }
}
