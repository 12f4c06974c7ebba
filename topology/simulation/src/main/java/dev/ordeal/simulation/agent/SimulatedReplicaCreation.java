package dev.ordeal.simulation.agent;

import dev.ordeal.agent.cycle.Cancellation;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.simulation.delays.Delay;
import dev.ordeal.simulation.delays.DelaySampler;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.network.Connection;
import dev.ordeal.simulation.postgres.SimulatedDataDirectory;
import dev.ordeal.simulation.postgres.SimulatedServer;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import dev.ordeal.world.SimulatedWorld;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * Simulates pg_basebackup and pg_rewind.
 *
 * @param servers the servers of all nodes, by name
 */
record SimulatedReplicaCreation(
    SimulatedWorld world,
    SimulatedServer server,
    Function<String, SimulatedServer> servers,
    OutgoingConnections connections,
    DelaySampler delays) {
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(60);
  private static final long CHECK_INTERVAL_NANOS = 100_000_000;

  /**
   * Replaces all data by a copy of {@code source}, once that accepts a connection.
   *
   * @param beside whether the old data stays until the copy is complete
   */
  void baseBackup(Member source, boolean beside) {
    URI address = URI.create(source.connectUrl());
    connect(address.getHost(), address.getPort(), "pg_isready").closeByClient();
    if (!beside) {
      server.data().empty();
    }
    SimulatedDataDirectory data = servers.apply(address.getHost()).data();
    long start = data.flushedTo();
    transfer(address.getHost(), address.getPort(), Delays::baseBackup, "pg_basebackup", !beside);
    if (beside) {
      server.data().empty();
    }
    server.data().restoreBackup(data, start);
  }

  private Connection connect(String host, int port, String tool) {
    return connections
        .open(host, port)
        .orElseThrow(() ->
            new PortFailure.Refused(
                tool + " could not connect to " + host + ": its server is down or unreachable"));
  }

  /** Rewinds the data directory to the WAL of {@code leader}. */
  void rewind(Upstream leader) {
    if (!servers.apply(leader.host()).isPrimary()) {
      throw new PortFailure.Refused(
          "pg_rewind needs a primary, but " + leader.name() + " is not one");
    }
    if (!server.data().logsHints()) {
      throw new PortFailure.Refused(
          "pg_rewind failed: target server needs to use either data checksums or \"wal_log_hints ="
              + " on\"");
    }
    transfer(leader.host(), leader.port(), Delays::rewind, "pg_rewind", true);
    server.data().copy(servers.apply(leader.host()).data());
  }

  /**
   * Takes the time of a copy over one connection to {@code host}; fails if the connection is lost.
   */
  private void transfer(
      String host, int port, Function<Delays, Delay> duration, String tool, boolean inPlace) {
    Mailbox<String> connectionLost = world.mailbox();
    Connection connection = connect(host, port, tool);
    connection.whenLostByClient(() -> connectionLost.put("the connection was lost"));
    SimulatedServer source = servers.apply(host);
    if (inPlace) {
      server.data().beginCopy();
    }
    long end = world.nanos() + delays.nanos(duration);
    try {
      Optional<String> failure =
          Cancellation.current().runProgram(() -> exchange(connection, connectionLost, end));
      if (failure.isPresent() || !source.acceptsConnections()) {
        throw new PortFailure.Refused(
            tool + " failed: " + failure.orElse("the server has stopped"));
      }
    } finally {
      connection.closeByClient();
    }
  }

  /** Returns why the transfer has failed before {@code end}, if it has. */
  private Optional<String> exchange(
      Connection connection, Mailbox<String> connectionLost, long end) {
    Optional<String> failure = Optional.empty();
    while (failure.isEmpty() && world.nanos() < end) {
      // A request every 100 ms detects a source that does not respond.
      Mailbox<Boolean> answered = world.mailbox();
      connection.request(100, () -> connection.answer(10_000, () -> answered.put(true)));
      failure =
          connectionLost.take(
              Duration.ofNanos(Math.min(CHECK_INTERVAL_NANOS, end - world.nanos())));
      if (failure.isEmpty() && !isAnswered(answered)) {
        failure = Optional.of("no answer");
      }
    }
    return failure;
  }

  private boolean isAnswered(Mailbox<Boolean> answered) {
    Moment end = world.monotonic().plus(ANSWER_LIMIT);
    while (world.monotonic().isBefore(end)) {
      Cancellation.current().check();
      if (answered.take(Duration.ofNanos(CHECK_INTERVAL_NANOS)).isPresent()) {
        Cancellation.current().progressed();
        return true;
      }
    }
    return false;
  }
}
