package dev.ordeal.containers.engine;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Callable;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Forwards Testcontainers' connections to the reaper, its cleanup container, at the reaper's own
 * address. Testcontainers knows only published ports, and in a container it calls them at the
 * gateway of the engine's bridge, where Docker Desktop and rootless engines cannot publish any.
 *
 * <p>The relay ends with this process, so that the reaper sees the connection close as usual.
 */
final class ReaperRelay {
  private static final int CONNECT_MILLIS = 5000;
  private static final Logger LOG = Logger.getLogger(ReaperRelay.class.getName());

  private final ServerSocket listener;

  private ReaperRelay(ServerSocket listener) {
    this.listener = listener;
  }

  /**
   * Listens at {@code address}, on a port that is free at every address of this machine.
   *
   * @param reaper called for each connection, since the reaper starts after the relay
   */
  static ReaperRelay open(InetAddress address, Callable<InetSocketAddress> reaper)
      throws IOException {
    var relay = new ReaperRelay(new ServerSocket(freePort(), 0, address));
    start(() -> relay.accept(reaper));
    return relay;
  }

  private static int freePort() throws IOException {
    try (var unconnected = new Socket()) {
      unconnected.bind(null);
      return unconnected.getLocalPort();
    }
  }

  int port() {
    return listener.getLocalPort();
  }

  private void accept(Callable<InetSocketAddress> reaper) {
    try {
      while (true) {
        Socket client = listener.accept();
        start(() -> serve(client, reaper));
      }
    } catch (IOException e) {
      LOG.log(Level.WARNING, "the relay to the cleanup container (reaper) has stopped", e);
    }
  }

  private static void serve(Socket client, Callable<InetSocketAddress> reaper) {
    try (client;
        var upstream = new Socket()) {
      upstream.connect(reaper.call(), CONNECT_MILLIS);
      start(() -> copy(upstream, client));
      copy(client, upstream);
    } catch (Exception e) {
      // Testcontainers connects again, until its own time limit.
      LOG.warning("could not connect to the cleanup container (reaper): " + e);
    }
  }

  /** When either side ends, both do. */
  private static void copy(Socket from, Socket to) {
    try (from;
        to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException e) {
      LOG.log(Level.FINE, "a connection to the reaper has ended", e);
    }
  }

  private static void start(Runnable task) {
    Thread.ofPlatform().daemon().name("reaper relay").start(task);
  }
}
