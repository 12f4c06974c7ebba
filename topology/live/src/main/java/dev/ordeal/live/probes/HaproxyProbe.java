package dev.ordeal.live.probes;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.configuration.HaproxyFile.Section;
import dev.ordeal.environment.configuration.HaproxyFile.Word;
import dev.ordeal.environment.configuration.HaproxyServer;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.PortPurposes;
import dev.ordeal.environment.running.Probes.ProxyLine;
import dev.ordeal.environment.running.Probes.ProxyView;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Reach;
import dev.ordeal.live.inspection.RunningHaproxy;
import dev.ordeal.live.inspection.RunningService;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.probes.ProxyStatistics.Server;
import dev.ordeal.live.probes.StatisticsSources.Source;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads the statistics of a user's HAProxy. Its backends and servers may have any names: a backend
 * is identified by the port at which clients enter it, and a server by its address.
 */
public record HaproxyProbe(
    Source source, List<Backend> backends, Function<String, Optional<NodeName>> nodeAt)
    implements ProxyProbe {
  private static final Duration CALL_LIMIT = Duration.ofSeconds(2);
  private static final Duration RELAY_LIMIT = Duration.ofSeconds(5);
  private static final Duration RELAY_POLL = Duration.ofMillis(50);

  /** Starts a relay in the proxy's service. */
  @FunctionalInterface
  public interface Relay {
    /** Makes a Unix socket or a loopback address of a service available on one of its ports. */
    void start(int port, String target);
  }

  /**
   * @param purpose {@code primary} or {@code replicas}
   * @param nodes by the names of its servers
   * @param usesAllBackups {@code option allbackups}; otherwise only the first backup server is used
   */
  public record Backend(
      String purpose, String name, Map<String, NodeName> nodes, boolean usesAllBackups) {}

  /**
   * Empty unless {@code service} runs an HAProxy whose statistics can be read now, and show nodes
   * behind each of its ports for clients.
   */
  public static Optional<ProxyProbe> discover(
      World world,
      EnvironmentPlan plan,
      Addresses addresses,
      NodeName proxy,
      RunningService service,
      Relay relay) {
    Optional<RunningHaproxy> haproxy = RunningHaproxy.in(service);
    if (haproxy.isEmpty()) {
      return Optional.empty();
    }
    Function<String, Optional<NodeName>> nodeAt =
        address ->
            addresses
                .memberAt(address.startsWith("127.") ? addresses.of(proxy) : address)
                .map(NodeName::new)
                .filter(plan.nodes()::contains);
    List<Backend> backends = new ArrayList<>();
    for (int purpose : List.of(ServicePorts.PROXY_PRIMARY, ServicePorts.PROXY_REPLICAS)) {
      if (PortPurposes.isServed(plan, proxy, purpose)) {
        Optional<Section> section = haproxy.get().backendAt(addresses.of(proxy, purpose).port());
        if (section.isEmpty()) {
          return Optional.empty();
        }
        String name = purpose == ServicePorts.PROXY_PRIMARY ? Event.PRIMARY : Event.REPLICAS;
        backends.add(backend(name, section.get(), service, nodeAt));
      }
    }
    for (Source source :
        new StatisticsSources(service, haproxy.get(), addresses.of(proxy), relay).all()) {
      var probe = new HaproxyProbe(source, backends, nodeAt);
      if (!backends.isEmpty() && probe.seesEveryBackend(world)) {
        return Optional.of(probe);
      }
    }
    return Optional.empty();
  }

  /**
   * A server belongs to the node at its address, whatever the port; or else to the node that its
   * check asks, as for a pooler in a container of its own.
   */
  static Backend backend(
      String purpose,
      Section section,
      RunningService service,
      Function<String, Optional<NodeName>> nodeAt) {
    Map<String, NodeName> nodes = new HashMap<>();
    for (HaproxyServer server : HaproxyServer.of(section)) {
      // The slots of a template get the addresses of a name in any order.
      if (server.line().is("server")) {
        Stream.concat(
                Stream.of(server.address().host()), server.option("addr").map(Word::text).stream())
            .flatMap(host -> service.resolve(host).stream())
            .flatMap(address -> nodeAt.apply(address).stream())
            .findFirst()
            .ifPresent(node -> nodes.put(server.name(), node));
      }
    }
    return new Backend(purpose, section.name(), nodes, section.hasOption("allbackups"));
  }

  private boolean seesEveryBackend(World world) {
    Moment deadline = world.monotonic().plus(RELAY_LIMIT);
    ProxyView view = view(CALL_LIMIT);
    while (source.isRelayed()
        && view.reach() == Reach.REFUSED
        && world.monotonic().isBefore(deadline)) {
      world.sleep(RELAY_POLL);
      view = view(CALL_LIMIT);
    }
    return view.lines().stream().map(ProxyLine::backend).distinct().count() == backends.size();
  }

  @Override
  public ProxyView view(Duration limit) {
    return ProxyStatistics.view(() -> {
      List<Server> servers = ProxyStatistics.servers(source.read(limit));
      return backends.stream().flatMap(backend -> lines(backend, servers).stream()).toList();
    });
  }

  @Override
  public SortedMap<String, SortedMap<String, Long>> counters(Duration limit) throws IOException {
    return ProxyStatistics.counters(source.read(limit));
  }

  /** One for each node, although several servers may lead to it. */
  private List<ProxyLine> lines(Backend backend, List<Server> all) {
    List<Server> servers =
        all.stream().filter(each -> each.backend().equals(backend.name())).toList();
    List<Server> serving = servers.stream().filter(each -> each.up() && !each.backup()).toList();
    if (serving.isEmpty()) {
      serving =
          servers.stream()
              .filter(Server::up)
              .limit(backend.usesAllBackups() ? servers.size() : 1)
              .toList();
    }
    List<ProxyLine> lines = new ArrayList<>();
    for (Server server : servers) {
      boolean up = serving.contains(server);
      nodeAt
          .apply(server.address())
          .or(() -> Optional.ofNullable(backend.nodes().get(server.name())))
          .ifPresent(node ->
              lines.add(
                  new ProxyLine(
                      backend.purpose(), node, up, server.sessions(), server.totalSessions())));
    }
    return ProxyLine.merged(lines);
  }
}
