package dev.ordeal.live.probes;

import dev.ordeal.environment.running.Probes.ProxyLine;
import dev.ordeal.environment.running.Probes.ProxyView;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Parses HAProxy's statistics, which the runtime socket and the statistics page return as CSV. */
final class ProxyStatistics {
  /** The status of a server without a health check, to which HAProxy always routes. */
  private static final String UNCHECKED = "no check";

  private static final List<String> TOTALS = List.of("FRONTEND", "BACKEND");

  private static final List<String> COUNTERS =
      List.of(
          "scur",
          "smax",
          "stot",
          "qcur",
          "qmax",
          "ereq",
          "econ",
          "eresp",
          "wretr",
          "wredis",
          "cli_abrt",
          "srv_abrt",
          "dcon",
          "dses",
          "dreq");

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

  /**
   * A server of a backend.
   *
   * @param address without the port; empty if HAProxy does not show it
   * @param up whether it passes its checks and has a weight above zero
   * @param backup whether it gets clients only while no other server is up
   */
  record Server(
      String backend,
      String name,
      String address,
      boolean up,
      boolean backup,
      int sessions,
      long totalSessions) {}

  /** The lines of servers that are named after their nodes. */
  static List<ProxyLine> lines(String csv) {
    return servers(csv).stream()
        .filter(server -> NodeName.isValid(server.name()))
        .map(server ->
            new ProxyLine(
                server.backend(),
                new NodeName(server.name()),
                server.up(),
                server.sessions(),
                server.totalSessions()))
        .toList();
  }

  /**
   * The servers, without the totals of frontends and backends.
   *
   * @throws IllegalArgumentException when a column is missing or a line is incomplete
   */
  static List<Server> servers(String csv) {
    List<String> rows = csv.lines().filter(row -> !row.isBlank()).toList();
    if (rows.isEmpty()) {
      throw new IllegalArgumentException("no header in HAProxy's statistics");
    }
    List<String> header = cells(rows.getFirst().replaceFirst("^# ", ""));
    int backend = column(header, "pxname");
    int name = column(header, "svname");
    int status = column(header, "status");
    int sessions = column(header, "scur");
    int total = column(header, "stot");
    List<Server> servers = new ArrayList<>();
    for (String row : rows.subList(1, rows.size())) {
      List<String> cells = cells(row);
      if (cells.size() <= Collections.max(List.of(backend, name, status, sessions, total))) {
        throw new IllegalArgumentException("incomplete line in HAProxy's statistics: " + row);
      }
      if (!TOTALS.contains(cells.get(name))) {
        servers.add(
            new Server(
                cells.get(backend),
                cells.get(name),
                optional(cells, header.indexOf("addr")).replaceFirst(":\\d+$", ""),
                (cells.get(status).startsWith("UP") || cells.get(status).equals(UNCHECKED))
                    && !optional(cells, header.indexOf("weight")).equals("0"),
                optional(cells, header.indexOf("bck")).equals("1"),
                Integer.parseInt(cells.get(sessions)),
                Long.parseLong(cells.get(total))));
      }
    }
    return List.copyOf(servers);
  }

  /**
   * The counters of the sections in TCP mode. Of a section that is both frontend and backend, the
   * greater value counts.
   */
  static SortedMap<String, SortedMap<String, Long>> counters(String csv) {
    SortedMap<String, SortedMap<String, Long>> sections = new TreeMap<>();
    List<String> header = cells(csv.lines().findFirst().orElse("").replaceFirst("^# ", ""));
    for (List<String> row : csv.lines().skip(1).map(ProxyStatistics::cells).toList()) {
      if (TOTALS.contains(optional(row, header.indexOf("svname")))
          && optional(row, header.indexOf("mode")).equals("tcp")) {
        SortedMap<String, Long> counters =
            sections.computeIfAbsent(row.getFirst(), _ -> new TreeMap<>());
        for (String name : COUNTERS) {
          String value = optional(row, header.indexOf(name));
          if (value.matches("\\d{1,18}")) {
            counters.merge(name, Long.valueOf(value), Math::max);
          }
        }
      }
    }
    return sections;
  }

  /** The text of a failed check is quoted if it contains a comma. */
  private static List<String> cells(String row) {
    String plain = row.indexOf('"') < 0 ? row : row.replaceAll("\"[^\"]*\"", "");
    return List.of(plain.split(",", -1));
  }

  private static String optional(List<String> cells, int index) {
    return index >= 0 && index < cells.size() ? cells.get(index) : "";
  }

  private static int column(List<String> header, String name) {
    int index = header.indexOf(name);
    if (index < 0) {
      throw new IllegalArgumentException("no column '" + name + "' in HAProxy's statistics");
    }
    return index;
  }
}
