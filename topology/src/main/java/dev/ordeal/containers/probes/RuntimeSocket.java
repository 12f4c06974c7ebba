package dev.ordeal.containers.probes;

import dev.ordeal.environment.Probes.ProxyView;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** Queries HAProxy's runtime socket over TCP, at its container's own address. */
public record RuntimeSocket(String address) implements ProxyProbe {
  /** The port of the runtime socket, as in the configuration template. */
  private static final int PORT = 9999;

  @Override
  public ProxyView view(Duration limit) {
    return ProxyStatistics.view(() -> ProxyStatistics.lines(send("show stat", limit)));
  }

  /** Sets the counters of sessions to zero; false when the proxy does not answer. */
  public boolean clearCounters(Duration limit) {
    try {
      send("clear counters all", limit);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private String send(String command, Duration limit) throws IOException {
    int millis = (int) Math.max(1, limit.toMillis());
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(address, PORT), millis);
      socket.setSoTimeout(millis);
      socket.getOutputStream().write((command + "\n").getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    }
  }
}
