package dev.ordeal.containers.probes;

import dev.ordeal.environment.Probes.ProxyLine;
import dev.ordeal.environment.Probes.ProxyView;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Parses HAProxy's statistics, which the runtime socket and the statistics page return as CSV. */
final class ProxyStatistics {
  /** The status of a server without a health check, to which HAProxy always routes. */
  private static final String UNCHECKED = "no check";

  private ProxyStatistics() {}

  /** Fetches and parses the statistics. */
  interface Source {
    List<ProxyLine> read() throws IOException;
  }

  /** The lines from {@code source}, or how far the request got. */
  static ProxyView view(Source source) {
    try {
      return new ProxyView(Reach.ANSWERED, source.read());
    } catch (IOException e) {
      return new ProxyView(ReachRules.of(e), List.of());
    } catch (IllegalArgumentException e) {
      return new ProxyView(Reach.FAILED, List.of());
    }
  }

  /** As {@link #lines(String, Function)}, for servers that are named after their nodes. */
  static List<ProxyLine> lines(String csv) {
    return lines(csv, name -> Optional.of(name).filter(NodeName::isValid).map(NodeName::new));
  }

  /**
   * The lines of servers, without the totals of frontends and backends.
   *
   * @param node the node behind a server's name, if there is one
   * @throws IllegalArgumentException when a column is missing or a line is incomplete
   */
  static List<ProxyLine> lines(String csv, Function<String, Optional<NodeName>> node) {
    List<String> rows = csv.lines().filter(row -> !row.isBlank()).toList();
    if (rows.isEmpty()) {
      throw new IllegalArgumentException("no header in HAProxy's statistics");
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
        throw new IllegalArgumentException("incomplete line in HAProxy's statistics:  " + row);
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
      throw new IllegalArgumentException("no column '" + name + "' in HAProxy's statistics");
    }
    return index;
  }
}
