package dev.ordeal.simulation.agent;

import dev.ordeal.agent.cycle.LivenessProbe;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.control.UpstreamQueries;
import dev.ordeal.agent.postgres.storage.TimelineFork;
import dev.ordeal.names.Lsn;
import dev.ordeal.simulation.network.Connection;
import dev.ordeal.simulation.postgres.SimulatedServer;
import dev.ordeal.simulation.postgres.Timelines;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.SimulatedWorld;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Function;

/**
 * Replication connections of an agent to other simulated servers.
 *
 * @param servers the servers of all nodes, by name
 */
record SimulatedUpstreams(
    SimulatedWorld world,
    Function<String, SimulatedServer> servers,
    OutgoingConnections connections)
    implements UpstreamQueries {
  @Override
  public TimelineFork.There timelines(Upstream source) throws SQLException {
    return ask(
        source,
        server -> {
          Timelines timelines = server.data().timelines();
          return new TimelineFork.There(
              timelines.current(), server.isPrimary(), timelines.history());
        });
  }

  @Override
  public boolean hasWal(Upstream source, int timeline, Lsn next) throws SQLException {
    return ask(source, server -> server.data().hasWalFrom(next.bytes()));
  }

  @Override
  public LivenessProbe probe(Upstream source) {
    return new SimulatedProbe(world, connections, source, servers.apply(source.host()));
  }

  <T> T ask(Upstream source, Function<SimulatedServer, T> question) throws SQLException {
    Connection connection =
        connections
            .open(source.host(), source.port())
            .orElseThrow(() -> new SQLException("could not connect to " + source.name()));
    SimulatedServer server = servers.apply(source.host());
    Mailbox<Optional<T>> answers = world.mailbox();
    connection.whenLostByClient(() -> answers.put(Optional.empty()));
    connection.request(
        200,
        () -> {
          if (server.acceptsConnections()) {
            T there = question.apply(server);
            connection.answer(500, () -> answers.put(Optional.of(there)));
          }
        });
    Optional<T> answer = answers.take(OutgoingConnections.LIMIT).flatMap(each -> each);
    connection.closeByClient();
    return answer.orElseThrow(() -> new SQLException(source.name() + " does not answer"));
  }
}
