package dev.ordeal.live.probes;

import dev.ordeal.environment.running.Probes.ProxyView;
import dev.ordeal.live.network.Endpoint;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Queries HAProxy's runtime socket over TCP, at its container's own address. */
public record RuntimeSocket(Endpoint endpoint) implements ProxyProbe {
  /** The port of the runtime socket, as in the configuration template. */
  private static final int PORT = 9999;

  /** The statistics without the lines of frontends and backends. */
  private static final String SERVERS = "show stat -1 4 -1";

  private static final Pattern CONNECTIONS = Pattern.compile("(?m)^CurrConns: (\\d{1,9})$");

  /** The socket of a proxy that Ordeal has configured. */
  public RuntimeSocket(String address) {
    this(new Endpoint(address, PORT));
  }

  @Override
  public ProxyView view(Duration limit) {
    return ProxyStatistics.view(() -> ProxyStatistics.lines(send(SERVERS, limit)));
  }

  @Override
  public SortedMap<String, SortedMap<String, Long>> counters(Duration limit) throws IOException {
    return ProxyStatistics.counters(statistics(limit));
  }

  /** Replaces the content of a certificate file that the proxy has loaded. */
  public void setCertificate(String file, String content, Duration limit) throws IOException {
    send("set ssl cert " + file + " <<\n" + content, limit);
    String answer = send("commit ssl cert " + file, limit);
    if (!answer.contains("Success")) {
      throw new IOException("HAProxy did not load the certificate: " + answer.strip());
    }
  }

  public String statistics(Duration limit) throws IOException {
    return send("show stat", limit);
  }

  /** Whether it has more than {@code tolerated} client connections; true if it does not say. */
  public boolean mayHaveClients(int tolerated, Duration limit) {
    try {
      Matcher count = CONNECTIONS.matcher(send("show info", limit));
      return !count.find() || Integer.parseInt(count.group(1)) > tolerated;
    } catch (IOException e) {
      return true;
    }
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
      socket.connect(endpoint.socketAddress(), millis);
      socket.setSoTimeout(millis);
      socket.getOutputStream().write((command + "\n").getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    }
  }
}
