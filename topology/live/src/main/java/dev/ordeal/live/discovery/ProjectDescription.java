package dev.ordeal.live.discovery;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.observed.ObservedProject;
import dev.ordeal.environment.observed.ObservedProject.Clients;
import dev.ordeal.environment.observed.ObservedProject.Elapsed;
import dev.ordeal.environment.observed.ObservedProject.Entries;
import dev.ordeal.environment.observed.ObservedProject.Member;
import dev.ordeal.environment.observed.ObservedProject.Route;
import dev.ordeal.environment.plan.StoreKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the description of a discovered Compose project, once its cluster is healthy and its route
 * is chosen.
 */
record ProjectDescription(List<SeenService> services, Cluster cluster, RouteChoice route) {
  private static final Map<String, String> PRODUCTS =
      Map.of("haproxy", "HAProxy", "pgbouncer", "PgBouncer", "pgpool", "Pgpool");

  /** ZooKeeper's start script enables JMX, which has another port at each start. */
  private static final int FIRST_EPHEMERAL = 32_768;

  private static final Pattern ADDRESS_MANAGER = Pattern.compile("keepalived|vip-manager");
  private static final String ZOOKEEPER = StoreKind.ZOOKEEPER.product();

  /**
   * @param earlier the notes of the survey so far
   */
  ObservedProject project(List<String> earlier, Elapsed elapsed) {
    List<SeenService> hops = hops();
    List<String> taken =
        Stream.concat(cluster.nodes().stream(), hops.stream()).map(SeenService::name).toList();
    var store = new DiscoveredStore(services, cluster, taken);
    var settings = new AgentSettings(cluster);
    List<SeenService> others =
        services.stream()
            .filter(each -> !taken.contains(each.name()))
            .filter(each -> !store.members().contains(each) && !store.gateways().contains(each))
            .toList();
    List<String> notes = new ArrayList<>(earlier);
    Stream.of(settings.notes(), store.notes(), route.notes(), notes(others)).forEach(notes::addAll);
    return new ObservedProject(
        cluster.nodes().stream().map(each -> node(each, store)).toList(),
        store(store),
        route(hops),
        virtualAddress(),
        settings.agent(),
        settings.replication(),
        clients(),
        others.stream()
            .collect(
                Collectors.toMap(
                    SeenService::name, ProjectDescription::describe, (a, _) -> a, TreeMap::new)),
        notes,
        untested(others),
        elapsed);
  }

  private static ObservedProject.Store store(DiscoveredStore store) {
    String product = store.kind().title();
    return new ObservedProject.Store(
        store.kind(),
        store.members().stream().map(each -> member(each, product, store.ports(each))).toList(),
        store.gateways().stream()
            .map(each -> member(each, "leads to " + product, store.ports(each)))
            .toList());
  }

  private List<SeenService> hops() {
    List<String> used = route.used().stream().map(ProxyPort::service).toList();
    return services.stream()
        .filter(each -> used.contains(each.name()) && !cluster.contains(each.name()))
        .toList();
  }

  private Route route(List<SeenService> hops) {
    return route.isDirect()
        ? Route.DIRECT
        : new Route(
            hops.stream().map(this::hop).toList(),
            entries(route.writes()),
            entries(route.reads()),
            route.readsIncludePrimary(),
            route.balance());
  }

  private Entries entries(List<ProxyPort> ports) {
    return new Entries(
        ports.stream().map(ProxyPort::service).toList(),
        ports.stream().findFirst().flatMap(this::alias));
  }

  private Optional<String> alias(ProxyPort port) {
    return port.database().filter(name -> !name.equals(clients().database()));
  }

  private Clients clients() {
    SeenServer.Facts primary = cluster.primary().facts().orElseThrow();
    return route.writes().stream()
        .findFirst()
        .map(route::session)
        .map(session -> new Clients(session.user(), session.database()))
        .orElse(new Clients(primary.user(), primary.database()));
  }

  private Member node(SeenService node, DiscoveredStore store) {
    SortedMap<Integer, Integer> ports = proxyPorts(node);
    ports.putAll(store.portsOfClientAgent(node));
    node.server()
        .flatMap(SeenServer::port)
        .ifPresent(port -> ports.put(ServicePorts.POSTGRESQL, port));
    node.port(Protocol.AGENT).ifPresent(port -> ports.put(ServicePorts.REST, port));
    List<String> words = new ArrayList<>();
    words.add(node.isPrimary() ? "primary" : "replica");
    node.facts().ifPresent(facts -> words.add("PostgreSQL " + facts.version()));
    node.patroni()
        .ifPresent(patroni ->
            patroni
                .tags()
                .forEach((tag, value) -> {
                  if (!value.equalsIgnoreCase("false")) {
                    words.add(tag + ": " + value);
                  }
                }));
    return member(node, String.join(", ", words), ports);
  }

  private Member hop(SeenService hop) {
    List<ProxyPort> used =
        route.used().stream().filter(port -> port.service().equals(hop.name())).toList();
    String programs =
        hop.ports().stream()
            .filter(port -> used.stream().anyMatch(each -> each.port() == port.number()))
            .map(port -> PRODUCTS.getOrDefault(port.program(), port.program()))
            .distinct()
            .collect(Collectors.joining(" and "));
    String next =
        used.stream()
            .flatMap(port -> route.graph().nextServices(port).stream())
            .filter(name -> !name.equals(hop.name()))
            .distinct()
            .sorted()
            .collect(Collectors.joining(", "));
    return member(hop, next.isEmpty() ? programs : programs + " to " + next, proxyPorts(hop));
  }

  private SortedMap<Integer, Integer> proxyPorts(SeenService service) {
    SortedMap<Integer, Integer> ports = new TreeMap<>();
    boolean isNode = cluster.contains(service.name());
    portOf(service, route.writes(), isNode)
        .ifPresent(port -> ports.put(ServicePorts.PROXY_PRIMARY, port));
    portOf(service, route.reads(), isNode)
        .filter(_ -> !route.isDirect())
        .ifPresent(port -> ports.put(ServicePorts.PROXY_REPLICAS, port));
    if (!isNode || !ports.isEmpty()) {
      service
          .port(Protocol.STATISTICS)
          .ifPresent(port -> ports.put(ServicePorts.PROXY_STATISTICS, port));
    }
    return ports;
  }

  /** The port of {@code service} that sessions from {@code entries} pass first. */
  private Optional<Integer> portOf(
      SeenService service, List<ProxyPort> entries, boolean onlyEntry) {
    Stream<ProxyPort> inner = entries.stream().flatMap(port -> route.graph().path(port).stream());
    return Stream.concat(entries.stream(), inner.filter(_ -> !onlyEntry))
        .filter(port -> port.service().equals(service.name()) && service.listensOn(port.port()))
        .map(ProxyPort::port)
        .findFirst();
  }

  private static Member member(
      SeenService service, String description, SortedMap<Integer, Integer> ports) {
    SortedSet<Integer> other = new TreeSet<>();
    service.ports().stream()
        .filter(port -> port.number() < FIRST_EPHEMERAL || !port.program().equals(ZOOKEEPER))
        .forEach(port -> other.add(port.number()));
    other.removeAll(ports.values());
    return new Member(service.name(), description, ports, other);
  }

  private static String describe(SeenService service) {
    ServiceState state = service.state();
    if (state.omission().isPresent()) {
      return ClusterPrograms.anyOfProxy(service.commanded())
          ? "not copied, so clients bypass it and verdicts leave it out"
          : "not copied";
    }
    if (!state.runs()) {
      return state.hasFailed() ? "exited with " + state.exitCodeText() : "exited";
    }
    if (service.server().isPresent()) {
      return Cluster.isOfStandbyCluster(service)
          ? "PostgreSQL server of a standby cluster"
          : "PostgreSQL server outside the cluster";
    }
    return state
        .definition()
        .networkOwner()
        .map(owner -> "shares the network of " + owner)
        .orElseGet(() ->
            service.ports().isEmpty()
                ? "listens on no port"
                : service.ports().stream()
                    .map(SeenService.Port::program)
                    .distinct()
                    .collect(Collectors.joining(", ")));
  }

  private List<String> notes(List<SeenService> others) {
    List<String> notes = new ArrayList<>();
    for (SeenService service : others) {
      if (service.state().hasFailed()) {
        notes.add(
            "`%s` exited with %s; the cluster is healthy without it"
                .formatted(service.name(), service.state().exitCodeText()));
      }
    }
    return notes;
  }

  /** What the user's clients may pass, but those of a run do not. */
  private List<String> untested(List<SeenService> others) {
    List<String> parts = new ArrayList<>();
    if (virtualAddress().isEmpty()
        && services.stream().anyMatch(ProjectDescription::hasVirtualAddress)) {
      parts.add("client connections to the virtual address");
    }
    for (SeenService service : services) {
      boolean isOther = others.contains(service);
      if (route.bypasses(service)
          || (isOther
              && !service.state().runs()
              && ClusterPrograms.anyOfProxy(service.commanded()))) {
        parts.add("the proxy or pooler in `%s`".formatted(service.name()));
      } else if (isOther
          && service.ports().isEmpty()
          && !service.state().definition().published().isEmpty()
          && service.state().definition().networkOwner().isEmpty()) {
        parts.add("the published port of `%s`".formatted(service.name()));
      }
    }
    return parts;
  }

  /**
   * The only one of the project, if it is on one of several entries, in the /24 of an address of
   * that entry.
   */
  private Optional<String> virtualAddress() {
    List<String> all =
        services.stream().flatMap(each -> each.virtualAddresses().stream()).distinct().toList();
    if (all.size() != 1 || route.writes().size() == 1) {
      return Optional.empty();
    }
    String address = all.getFirst();
    String network = address.substring(0, address.lastIndexOf('.') + 1);
    Stream<SeenService> entries =
        route.isDirect()
            ? Stream.of(cluster.primary())
            : route.writes().stream().map(route.graph()::service);
    return entries
        .filter(each -> each.virtualAddresses().contains(address))
        .flatMap(each -> each.state().definition().addresses().stream())
        .filter(own -> own.startsWith(network))
        .findAny()
        .map(_ -> address);
  }

  /** Its program may be unable to add the address in a copy. */
  private static boolean hasVirtualAddress(SeenService service) {
    return !service.virtualAddresses().isEmpty()
        || Stream.concat(
                service.programs().stream(), Stream.of(service.state().definition().command()))
            .anyMatch(ADDRESS_MANAGER.asPredicate());
  }
}
