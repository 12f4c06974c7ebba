package dev.ordeal.simulation.agent;

import dev.ordeal.agent.cycle.LivenessProbe;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.simulation.network.Connection;
import dev.ordeal.simulation.postgres.SimulatedServer;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.SimulatedWorld;
import java.util.Optional;

/** An idle replication connection to a simulated server. The login takes no extra round trips. */
final class SimulatedProbe implements LivenessProbe {
  private static final int BYTES = 60;

  private final SimulatedWorld world;
  private final OutgoingConnections connections;
  private final Upstream address;
  private final SimulatedServer server;
  private Optional<Open> open = Optional.empty();

  private record Open(Connection connection, Mailbox<Reply> replies) {}

  SimulatedProbe(
      SimulatedWorld world,
      OutgoingConnections connections,
      Upstream address,
      SimulatedServer server) {
    this.world = world;
    this.connections = connections;
    this.address = address;
    this.server = server;
  }

  @Override
  public Reply ask() {
    open = open.or(this::connect);
    Reply reply = open.flatMap(this::roundTrip).orElse(Reply.NONE);
    if (reply != Reply.ANSWERED) {
      close();
    }
    return reply;
  }

  private Optional<Open> connect() {
    return connections
        .open(address.host(), address.port())
        .map(connection -> {
          Mailbox<Reply> replies = world.mailbox();
          connection.whenLostByClient(() -> replies.put(Reply.NONE));
          return new Open(connection, replies);
        });
  }

  private Optional<Reply> roundTrip(Open used) {
    used.connection()
        .request(
            BYTES,
            () -> {
              Reply reply =
                  server.answerProbe(connections.host() + SUFFIX, used.connection())
                      ? Reply.ANSWERED
                      : Reply.REJECTED;
              used.connection().answer(BYTES, () -> used.replies().put(reply));
            });
    return used.replies().take(OutgoingConnections.LIMIT);
  }

  @Override
  public void close() {
    open.ifPresent(used -> used.connection().closeByClient());
    open = Optional.empty();
  }
}
