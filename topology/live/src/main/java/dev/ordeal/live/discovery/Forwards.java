package dev.ordeal.live.discovery;

import dev.ordeal.environment.configuration.HaproxyCheck;
import dev.ordeal.environment.configuration.HaproxyFile.Section;
import dev.ordeal.environment.configuration.HaproxyServer;
import dev.ordeal.environment.plan.ProxyPlan.Balance;
import dev.ordeal.live.discovery.Forward.Selection;
import dev.ordeal.live.inspection.RunningHaproxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads from the configuration of HAProxy and PgBouncer where their ports lead. */
final class Forwards {
  private static final Map<String, Balance> BALANCES =
      Map.of(
          "roundrobin", Balance.ROUND_ROBIN,
          "static-rr", Balance.ROUND_ROBIN,
          "leastconn", Balance.LEAST_CONNECTIONS,
          "source", Balance.SOURCE);

  /** For the check itself, and for the agent's own view to catch up. */
  private static final Duration MARGIN = Duration.ofSeconds(2);

  private static final Pattern DATABASE = Pattern.compile("(\"[^\"]+\"|[^\\s;#=]+)\\s*=(.*)");
  private static final int USUAL_PORT = 5432;

  private Forwards() {}

  /** Empty if the backend depends on the client. */
  static Optional<Forward> ofHaproxy(
      RunningHaproxy haproxy, Optional<HaproxyVersion> version, int port, Resolver resolver) {
    return haproxy
        .backendAt(port)
        .map(backend -> {
          List<HaproxyServer> servers =
              HaproxyServer.of(backend).stream().filter(each -> !each.has("disabled")).toList();
          return new Forward(
              port,
              Optional.empty(),
              servers.stream()
                  .map(HaproxyServer::address)
                  .flatMap(to -> resolver.targets(to.host(), to.port().orElse(port)).stream())
                  .distinct()
                  .toList(),
              servers.stream().anyMatch(server -> resolver.isFloating(server.address().host())),
              selection(haproxy, backend, servers),
              servers.stream()
                  .filter(HaproxyServer::isChecked)
                  .map(Forwards::settling)
                  .max(Comparator.naturalOrder())
                  .orElse(Duration.ZERO),
              backend
                  .last("balance")
                  .map(line -> line.text(1))
                  .or(() -> version.map(HaproxyVersion::defaultBalance))
                  .map(BALANCES::get));
        });
  }

  private static Selection selection(
      RunningHaproxy haproxy, Section backend, List<HaproxyServer> servers) {
    HaproxyCheck check = HaproxyCheck.of(backend);
    if (check.kind() != HaproxyCheck.Kind.HTTP
        || !servers.stream().allMatch(each -> each.isChecked() || each.has("backup"))) {
      return Selection.UNKNOWN;
    }
    if (check.asksForPrimary()) {
      return Selection.PRIMARY;
    }
    if (!check.asksForReplicas()) {
      return Selection.UNKNOWN;
    }
    return check.path().contains("read-only")
            || servers.stream().anyMatch(each -> !each.isChecked())
            || hasFallback(haproxy, backend)
        ? Selection.REPLICAS_OR_PRIMARY
        : Selection.REPLICAS;
  }

  /** Whether a rule counts the usable servers of {@code backend}, to choose another without any. */
  private static boolean hasFallback(RunningHaproxy haproxy, Section backend) {
    return haproxy.sections().stream()
        .filter(section -> section.own().stream().anyMatch(line -> line.is("use_backend")))
        .flatMap(section -> section.own().stream())
        .flatMap(line -> line.words().stream())
        .anyMatch(word -> word.text().contains("nbsrv(" + backend.name() + ")"));
  }

  private static Duration settling(HaproxyServer server) {
    Duration changing = server.intervalWhileChanging();
    Duration up = server.intervalWhileDown().plus(changing.multipliedBy(server.rise() - 1));
    Duration down = server.interval().plus(changing.multipliedBy(server.fall() - 1));
    return MARGIN.plus(up.compareTo(down) > 0 ? up : down);
  }

  /**
   * One for each entry of {@code [databases]}.
   *
   * @param lines of {@code pgbouncer.ini}, with the files that it includes
   */
  static List<Forward> ofPgbouncer(List<String> lines, int port, Resolver resolver) {
    List<Forward> forwards = new ArrayList<>();
    String section = "";
    for (String line : lines.stream().map(String::strip).toList()) {
      Matcher entry = DATABASE.matcher(line);
      if (line.startsWith("[")) {
        section = line;
      } else if (section.startsWith("[databases]") && entry.matches()) {
        List<String> hosts =
            Stream.of(value(entry.group(2), "host").split(",")).map(String::strip).toList();
        String given = value(entry.group(2), "port");
        int to = given.matches("\\d{1,5}") ? Integer.parseInt(given) : USUAL_PORT;
        forwards.add(
            Forward.ofPooler(
                port,
                Optional.of(entry.group(1).replace("\"", "")).filter(name -> !name.equals("*")),
                hosts.stream().flatMap(host -> resolver.targets(host, to).stream()).toList(),
                hosts.stream().anyMatch(resolver::isFloating)));
      }
    }
    return forwards;
  }

  /** The value of a keyword in a connection string; empty text if it has none. */
  private static String value(String connection, String keyword) {
    Matcher found =
        Pattern.compile("(?:^|\\s)" + keyword + "\\s*=\\s*('[^']*'|\\S+)").matcher(connection);
    return found.find() ? found.group(1).replace("'", "") : "";
  }
}
