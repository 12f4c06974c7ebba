package dev.ordeal.simulation.network;

import java.util.function.Consumer;

/**
 * An attempt to connect. A SYN that is not answered is sent again after one second, then after two,
 * and so on (RFC 6298 with Linux' limits).
 */
public final class ConnectionAttempt {
  private static final long FIRST_RETRY_NANOS = 1_000_000_000;

  private final Network network;
  private final LinkState linkState;
  private final OsProcess client;
  private final Consumer<Connection> onOpen;
  private final Runnable onRefused;
  private long retry = FIRST_RETRY_NANOS;
  private boolean finished;

  ConnectionAttempt(
      Network network,
      LinkState linkState,
      OsProcess client,
      Consumer<Connection> onOpen,
      Runnable onRefused) {
    this.network = network;
    this.linkState = linkState;
    this.client = client;
    this.onOpen = onOpen;
    this.onRefused = onRefused;
  }

  /** Cancels the attempt: no callback runs after this. */
  public void giveUp() {
    finished = true;
  }

  void begin() {
    if (finished || client.isDead()) {
      return;
    }
    if (linkState.refuses()) {
      refused();
    } else if (linkState.drops(true)) {
      retryLater();
    } else {
      network.after(network.latency(linkState), this::atServer);
    }
  }

  private void retryLater() {
    network.after(retry, this::begin);
    retry *= 2;
  }

  private void refused() {
    network.after(
        network.latency(linkState),
        () ->
            client.handle(() -> {
              if (!finished) {
                finished = true;
                onRefused.run();
              }
            }));
  }

  private void atServer() {
    Host host = linkState.destination;
    if (finished) {
      return;
    }
    if (!host.isOn() || linkState.drops(false)) {
      retryLater();
      return;
    }
    Host.Listener listener = host.at(linkState.link.port());
    if (listener == null || listener.process().isDead()) {
      refused();
      return;
    }
    Connection connection = new Connection(network, linkState, client, listener.process());
    listener.process().handle(() -> listener.accept(connection));
    network.after(network.latency(linkState), () -> client.handle(() -> opened(connection)));
  }

  private void opened(Connection connection) {
    if (finished) {
      connection.closeByClient();
      return;
    }
    finished = true;
    if (connection.isOpenAtClient()) {
      onOpen.accept(connection);
    } else {
      onRefused.run();
    }
  }
}
