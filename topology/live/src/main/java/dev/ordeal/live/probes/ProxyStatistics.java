package dev.ordeal.live.probes;

import com.google.common.net.HostAndPort;
import dev.ordeal.environment.configuration.WrittenAddress;
import dev.ordeal.environment.running.Probes.ProxyLine;
import dev.ordeal.environment.running.Probes.ProxyView;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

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

  /** The header begins like a comment. */
  private static final String SECTION = "# pxname";

  /** Each line ends with a comma. Text that is not CSV gives rows without the expected columns. */
  private static final CSVFormat FORMAT =
      CSVFormat.DEFAULT
          .builder()
          .setHeader()
          .setAllowMissingColumnNames(true)
          .setLenientEof(true)
          .setTrailingData(true)
          .get();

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
    CSVParser table = table(csv);
    for (String name : List.of(SECTION, "svname", "status", "scur", "stot")) {
      if (!table.getHeaderNames().contains(name)) {
        throw new IllegalArgumentException("no column '" + name + "' in HAProxy's statistics");
      }
    }
    return table.stream()
        .filter(row -> !TOTALS.contains(row.get("svname")))
        .map(row ->
            new Server(
                row.get(SECTION),
                row.get("svname"),
                WrittenAddress.parse(optional(row, "addr")).map(HostAndPort::getHost).orElse(""),
                (row.get("status").startsWith("UP") || row.get("status").equals(UNCHECKED))
                    && !optional(row, "weight").equals("0"),
                optional(row, "bck").equals("1"),
                Integer.parseInt(row.get("scur")),
                Long.parseLong(row.get("stot"))))
        .toList();
  }

  /**
   * The counters of the sections in TCP mode. Of a section that is both frontend and backend, the
   * greater value counts.
   */
  static SortedMap<String, SortedMap<String, Long>> counters(String csv) {
    SortedMap<String, SortedMap<String, Long>> sections = new TreeMap<>();
    for (CSVRecord row : table(csv)) {
      if (TOTALS.contains(optional(row, "svname")) && optional(row, "mode").equals("tcp")) {
        SortedMap<String, Long> counters =
            sections.computeIfAbsent(row.get(0), _ -> new TreeMap<>());
        for (String name : COUNTERS) {
          String value = optional(row, name);
          if (value.matches("\\d{1,18}")) {
            counters.merge(name, Long.valueOf(value), Math::max);
          }
        }
      }
    }
    return sections;
  }

  private static CSVParser table(String csv) {
    try {
      return CSVParser.parse(csv.strip(), FORMAT);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  private static String optional(CSVRecord row, String column) {
    return row.isSet(column) ? row.get(column) : "";
  }
}
