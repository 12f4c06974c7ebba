package dev.ordeal.simulation.agent;

import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.policy.model.WalComparison;
import dev.ordeal.agent.postgres.creation.Divergence;
import dev.ordeal.agent.postgres.storage.TimelineFork;
import dev.ordeal.agent.postgres.storage.WrittenTimeline;
import dev.ordeal.names.Lsn;
import dev.ordeal.simulation.network.Connection;
import dev.ordeal.simulation.postgres.SimulatedServer;
import dev.ordeal.simulation.postgres.Timelines;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.SimulatedWorld;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Compares this node's WAL with the timelines of a leader. */
final class TimelineComparison {
  private final SimulatedWorld world;
  private final SimulatedServer server;
  private final SimulatedServerInspection inspection;
  private final Function<String, SimulatedServer> servers;
  private final OutgoingConnections connections;
  private final WrittenTimeline written;

  /**
   * @param servers the servers of all nodes, by name
   * @param written the timeline to which this node has written as a primary
   */
  TimelineComparison(
      SimulatedWorld world,
      SimulatedServer server,
      SimulatedServerInspection inspection,
      Function<String, SimulatedServer> servers,
      OutgoingConnections connections,
      WrittenTimeline written) {
    this.world = world;
    this.server = server;
    this.inspection = inspection;
    this.servers = servers;
    this.connections = connections;
    this.written = written;
  }

  /** Compares this node's WAL with that of {@code leader}; empty if either does not answer. */
  Optional<WalComparison> compareWal(Upstream leader) {
    Optional<TimelineFork.Here> here =
        server.isAlive()
            ? inspection.describe().flatMap(this::runningPosition)
            : inspection
                .controlFile()
                .map(data -> Divergence.whereItEnded(data, timelineStart(), written));
    return here.flatMap(each -> compareWal(each, leader));
  }

  private Optional<Lsn> timelineStart() {
    List<HistoryLine> before = server.data().timelines().history();
    return before.isEmpty() ? Optional.empty() : Optional.of(before.getLast().at());
  }

  private Optional<TimelineFork.Here> runningPosition(Server seen) {
    Optional<Lsn> end = seen.wal().replayed().or(() -> seen.wal().position());
    return end.flatMap(at ->
        seen.wal()
            .timeline()
            .map(timeline ->
                new TimelineFork.Here(timeline, timelineStart(), at, false, written.is(timeline))));
  }

  private Optional<WalComparison> compareWal(TimelineFork.Here here, Upstream leader) {
    Mailbox<Optional<WalComparison>> answers = world.mailbox();
    Optional<Connection> connection = connections.open(leader.host(), leader.port());
    if (connection.isEmpty()) {
      return Optional.empty();
    }
    SimulatedServer leaderServer = servers.apply(leader.host());
    Connection open = connection.get();
    open.whenLostByClient(() -> answers.put(Optional.empty()));
    open.request(
        200,
        () -> {
          if (leaderServer.acceptsConnections()) {
            Timelines timelines = leaderServer.data().timelines();
            WalComparison fit =
                TimelineFork.compare(
                    here,
                    new TimelineFork.There(
                        timelines.current(), leaderServer.isPrimary(), timelines.history()));
            open.answer(500, () -> answers.put(Optional.of(fit)));
          }
        });
    Optional<WalComparison> answer = answers.take(OutgoingConnections.LIMIT).flatMap(each -> each);
    open.closeByClient();
    return answer;
  }
}
