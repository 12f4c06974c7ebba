package dev.ordeal.simulation.zookeeper;

import dev.ordeal.simulation.network.Connection;
import dev.ordeal.world.SimulatedWorld;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A client's end of a connection (ZooKeeper, ClientCnxn). Once it has a session, it pings after a
 * third of the timeout without a request, and ends after two thirds without a packet.
 */
final class ClientConnection {
  private final SimulatedWorld world;
  private final Connection connection;
  private final Runnable onEnd;
  private long lastSent;
  private long lastHeard;
  private boolean ended;

  /** A request as the member executes it; the consumer gets the response at the client. */
  interface Request extends BiConsumer<ClientHandler, Consumer<Response>> {}

  /**
   * @param onEnd runs once, when the connection is lost or closed
   */
  ClientConnection(SimulatedWorld world, Connection connection, Runnable onEnd) {
    this.world = world;
    this.connection = connection;
    this.onEnd = onEnd;
    connection.whenLostByClient(this::close);
  }

  void send(Request request, Consumer<Response> answer) {
    lastSent = world.nanos();
    connection.request(
        ClientHandler.PACKET_BYTES,
        () ->
            request.accept(
                connection.service(ClientHandler.class),
                response -> {
                  heard();
                  if (response instanceof Response.Connected(long _, Duration timeout)) {
                    keepAlive(timeout.toNanos() / 3);
                  }
                  answer.accept(response);
                }));
  }

  /** Adds a persistent, recursive watch. */
  Request watch(String path, Consumer<DataTree.Change> onChange) {
    return (member, answer) ->
        member.watch(
            path,
            change -> {
              heard();
              onChange.accept(change);
            },
            answer);
  }

  private void heard() {
    lastHeard = world.nanos();
  }

  private void keepAlive(long third) {
    long now = world.nanos();
    if (now - lastHeard >= 2 * third) {
      close();
    }
    if (ended) {
      return;
    }
    if (now - lastSent >= third) {
      send(ClientHandler::ping, _ -> {});
    }
    world.after(
        Math.min(lastSent + third, lastHeard + 2 * third) - now,
        () -> connection.client().handle(() -> keepAlive(third)));
  }

  boolean isOpen() {
    return !ended;
  }

  void close() {
    if (!ended) {
      ended = true;
      connection.closeByClient();
      onEnd.run();
    }
  }
}
