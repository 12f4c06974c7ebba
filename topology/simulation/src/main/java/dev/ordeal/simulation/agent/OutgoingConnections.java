package dev.ordeal.simulation.agent;

import dev.ordeal.environment.Link;
import dev.ordeal.simulation.network.Connection;
import dev.ordeal.simulation.network.ConnectionAttempt;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.SimulatedWorld;
import java.time.Duration;
import java.util.Optional;

/** Connections of the agent and its tools to servers of other nodes. */
record OutgoingConnections(SimulatedWorld world, Network network, OsProcess process) {
  static final Duration LIMIT = Duration.ofSeconds(3);

  String host() {
    return process.host().name();
  }

  /** Waits for a new connection; empty where it is refused or exceeds {@link #LIMIT}. */
  Optional<Connection> open(String host, int port) {
    Mailbox<Optional<Connection>> opened = world.mailbox();
    ConnectionAttempt attempt =
        network.connect(
            process,
            new Link(process.host().name(), host, port),
            connection -> opened.put(Optional.of(connection)),
            () -> opened.put(Optional.empty()));
    Optional<Optional<Connection>> found = opened.take(LIMIT);
    if (found.isEmpty()) {
      attempt.giveUp();
    }
    return found.flatMap(each -> each);
  }
}
