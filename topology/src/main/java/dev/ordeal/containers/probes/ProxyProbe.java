package dev.ordeal.containers.probes;

import dev.ordeal.environment.Probes.ProxyLine;
import dev.ordeal.environment.Probes.ProxyView;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Queries HAProxy's runtime socket over TCP, at its container's own address. */
public final class ProxyProbe {
  /** The port of the runtime socket, as in the configuration template. */
  private static final int RUNTIME_SOCKET = 9999;

  /** The status of a server without a health check, to which HAProxy always routes. */
  private static final String UNCHECKED = "no check";

  private final String address;

  ProxyProbe(String address) {
    this.address = address;
  }

  ProxyView view(Duration limit) {
    try {
      return new ProxyView(Reach.ANSWERED, lines(ask("show stat", limit)));
    } catch (IOException e) {
      return new ProxyView(ReachRules.of(e), List.of());
    } catch (IllegalArgumentException e) {
      return new ProxyView(Reach.FAILED, List.of());
    }
  }

  /** Sets the counters of sessions to zero; false when the proxy does not answer. */
  boolean clearCounters(Duration limit) {
    try {
      ask("clear counters all", limit);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private String ask(String command, Duration limit) throws IOException {
    int millis = (int) Math.max(1, limit.toMillis());
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(address, RUNTIME_SOCKET), millis);
      socket.setSoTimeout(millis);
      socket.getOutputStream().write((command + "\n").getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    }
  }

  /**
   * The lines of servers in the answer to {@code show stat}; those of whole frontends and backends
   * are left out.
   *
   * @throws IllegalArgumentException when a column is missing or a line is incomplete
   */
  static List<ProxyLine> lines(String csv) {
    return lines(
        csv, name -> NodeName.isValid(name) ? Optional.of(new NodeName(name)) : Optional.empty());
  }

  /**
   * As {@link #lines(String)}, where servers have other names than nodes.
   *
   * @param node the node behind a server's name, if there is one
   */
  public static List<ProxyLine> lines(String csv, Function<String, Optional<NodeName>> node) {
    List<String> rows = csv.lines().filter(row -> !row.isBlank()).toList();
    if (rows.isEmpty()) {
      throw new IllegalArgumentException("no header in the statistics");
    }
    List<String> header = List.of(rows.getFirst().replaceFirst("^# ", "").split(",", -1));
    int backend = column(header, "pxname");
    int server = column(header, "svname");
    int status = column(header, "status");
    int sessions = column(header, "scur");
    int total = column(header, "stot");
    List<ProxyLine> lines = new ArrayList<>();
    for (String row : rows.subList(1, rows.size())) {
      String[] cells = row.split(",", -1);
      if (cells.length <= Collections.max(List.of(backend, server, status, sessions, total))) {
        throw new IllegalArgumentException("incomplete line in the statistics: " + row);
      }
      node.apply(cells[server])
          .ifPresent(name ->
              lines.add(
                  new ProxyLine(
                      cells[backend],
                      name,
                      cells[status].startsWith("UP") || cells[status].equals(UNCHECKED),
                      Integer.parseInt(cells[sessions]),
                      Long.parseLong(cells[total]))));
    }
    return List.copyOf(lines);
  }

  private static int column(List<String> header, String name) {
    int index = header.indexOf(name);
    if (index < 0) {
      throw new IllegalArgumentException("no column '" + name + "' in the statistics");
    }
    return index;
  }
}
