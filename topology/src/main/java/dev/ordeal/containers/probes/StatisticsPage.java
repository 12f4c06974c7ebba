package dev.ordeal.containers.probes;

import dev.ordeal.environment.Probes.ProxyLine;
import dev.ordeal.environment.Probes.ProxyView;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.evidence.Event;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Reads HAProxy's statistics page. The user's configuration may give backends any names, so they
 * are identified while the environment is healthy: the one in which only the leader is up routes
 * writes, the one in which all replicas are up routes reads.
 */
final class StatisticsPage implements ProxyProbe {
  private static final List<String> PATHS =
      List.of("/", "/stats", "/haproxy?stats", "/haproxy/stats", "/haproxy_stats");

  private final HttpService page;
  private final EnvironmentPlan plan;
  private final AgentNames names;
  private volatile Optional<String> path = Optional.empty();
  private volatile Map<String, String> purposes = Map.of();

  StatisticsPage(HttpService page, EnvironmentPlan plan, AgentNames names) {
    this.page = page;
    this.plan = plan;
    this.names = names;
  }

  @Override
  public ProxyView view(Duration limit) {
    return ProxyStatistics.view(
        () -> ProxyStatistics.lines(read(limit), names::node).stream().map(this::renamed).toList());
  }

  private ProxyLine renamed(ProxyLine line) {
    String backend = purposes.getOrDefault(line.backend(), line.backend());
    return new ProxyLine(backend, line.node(), line.up(), line.sessions(), line.totalSessions());
  }

  @Override
  public void learn(NodeName leader, Duration limit) {
    if (purposes.isEmpty()) {
      Set<String> wanted =
          plan.takesReads() ? Set.of(Event.PRIMARY, Event.REPLICAS) : Set.of(Event.PRIMARY);
      purposes = purposes(view(limit).lines(), leader, new TreeSet<>(plan.nodes()), wanted);
    }
  }

  /**
   * What backends are for, by their own names; empty unless that is clear for all that is wanted.
   *
   * @param wanted {@code primary}, and {@code replicas} where the proxy has a port for reads
   */
  static Map<String, String> purposes(
      List<ProxyLine> lines, NodeName leader, SortedSet<NodeName> nodes, Set<String> wanted) {
    Map<String, SortedSet<NodeName>> up =
        lines.stream()
            .filter(ProxyLine::up)
            .collect(
                Collectors.groupingBy(
                    ProxyLine::backend,
                    TreeMap::new,
                    Collectors.mapping(ProxyLine::node, Collectors.toCollection(TreeSet::new))));
    SortedSet<NodeName> replicas = new TreeSet<>(nodes);
    replicas.remove(leader);
    Map<String, String> found = new TreeMap<>();
    up.forEach((backend, servers) -> {
      if (servers.equals(new TreeSet<>(List.of(leader)))) {
        found.put(backend, Event.PRIMARY);
      } else if (servers.equals(replicas) && wanted.contains(Event.REPLICAS)) {
        found.put(backend, Event.REPLICAS);
      }
    });
    return new TreeSet<>(found.values()).equals(wanted) && found.size() == wanted.size()
        ? found
        : Map.of();
  }

  private String read(Duration limit) throws IOException {
    if (path.isPresent()) {
      return get(path.get(), limit);
    }
    for (String each : PATHS) {
      String answer = get(each, limit);
      if (answer.startsWith("# pxname,")) {
        path = Optional.of(each);
        return answer;
      }
    }
    throw new IOException("no statistics page at " + page.endpoint());
  }

  /** The body of the response; empty for an error status, as at a wrong location. */
  private String get(String location, Duration limit) throws IOException {
    // Kept connections would use up those that the proxy allows.
    HttpService.Response answer = page.getAndClose(location + ";csv", limit);
    return answer.status() == HttpURLConnection.HTTP_OK ? answer.body() : "";
  }
}
