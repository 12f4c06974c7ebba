package dev.ordeal.live.discovery;

import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.StoreKind.ClientAgent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The store that the agents use: the servers that they are configured for or connected to, also
 * through a gateway, and the peers of those. A gateway is a client agent of Consul, an observer of
 * ZooKeeper or any proxy, in a service of its own.
 */
final class DiscoveredStore {
  private static final StoreKind ETCD = StoreKind.ETCD;

  private final List<SeenService> services;
  private final Cluster cluster;
  private final List<String> taken;
  private final Set<TargetPort> reached = new LinkedHashSet<>();

  /** The services to which the agents themselves connect. */
  private final SortedSet<String> contacted = new TreeSet<>();

  private final StoreKind kind;
  private final List<SeenService> servers;
  private final List<SeenService> gateways;

  /**
   * @param taken the services that are members already
   */
  DiscoveredStore(List<SeenService> services, Cluster cluster, List<String> taken) {
    this.services = services;
    this.cluster = cluster;
    this.taken = taken;
    Deque<TargetPort> next = new ArrayDeque<>();
    for (SeenService node : cluster.nodes()) {
      configured(node).ifPresent(store -> next.addAll(store.targets()));
      node.agent().ifPresent(agent -> node.targetsOf(agent).forEach(next::add));
    }
    next.forEach(target -> contacted.add(target.service()));
    while (!next.isEmpty()) {
      TargetPort target = next.remove();
      if (reached.add(target)) {
        services.stream()
            .filter(service -> service.name().equals(target.service()))
            .flatMap(service -> behind(service, target.port()))
            .forEach(next::add);
      }
    }
    kind = findKind();
    servers = servers(kind);
    gateways = services.stream().filter(this::isGateway).toList();
  }

  private static Optional<SeenPatroni.Store> configured(SeenService node) {
    return node.patroni().flatMap(SeenPatroni::store);
  }

  private Optional<String> section() {
    return configured(cluster.primary()).map(SeenPatroni.Store::section);
  }

  /** That of Patroni's section; for another agent, the kind whose servers it reaches. */
  private StoreKind findKind() {
    return Stream.of(StoreKind.values())
        .filter(each ->
            section()
                .filter(name -> !name.equals("exhibitor"))
                .map(name -> name.startsWith(each.product()))
                .orElseGet(() -> !servers(each).isEmpty()))
        .findFirst()
        .orElse(StoreKind.DEFAULT);
  }

  /** Where the program at {@code port} passes requests on to, or has its peers. */
  private static Stream<TargetPort> behind(SeenService service, int port) {
    List<Forward> forwards =
        service.forwards().stream().filter(each -> each.port() == port).toList();
    if (!forwards.isEmpty()) {
      return forwards.stream().flatMap(forward -> forward.targets().stream());
    }
    return Stream.concat(
        service.store().stream().flatMap(store -> leadsTo(service, store)),
        service.ports().stream()
            .filter(each -> port == TargetPort.UNKNOWN || each.number() == port)
            .filter(each -> each.protocol() != Protocol.SERVER)
            .flatMap(each -> service.targetsOf(each.program())));
  }

  /** Also for a process that listens only on the loopback interface. */
  private static Stream<TargetPort> leadsTo(SeenService service, SeenStore store) {
    return Stream.concat(store.servers().stream(), service.targetsOf(store.kind().product()));
  }

  private Stream<TargetPort> reached(SeenService service) {
    return reached.stream().filter(target -> target.service().equals(service.name()));
  }

  private List<SeenService> servers(StoreKind wanted) {
    return services.stream()
        .filter(service -> reached(service).findAny().isPresent())
        .filter(service ->
            wanted == ETCD
                ? isEtcdServer(service)
                : service
                    .store()
                    .filter(each -> each.kind() == wanted && each.isServer())
                    .isPresent())
        .toList();
  }

  /** A gateway of etcd is the same program, but has no peers that connect to it. */
  private boolean isEtcdServer(SeenService service) {
    return service.programs().contains(ETCD.product())
        && (etcdPeerPort(service).isPresent()
            || service
                .targetsOf(ETCD.product())
                .allMatch(each -> each.service().equals(service.name())));
  }

  private Optional<SeenStore> process(SeenService service) {
    return service.store().filter(store -> store.kind() == kind);
  }

  /** Any client agent counts, since gossip takes every detour around a cut. */
  private boolean isGateway(SeenService service) {
    if (servers.contains(service) || cluster.contains(service.name())) {
      return false;
    }
    Stream<TargetPort> next =
        contacted.contains(service.name())
            ? reached(service).flatMap(target -> behind(service, target.port()))
            : process(service).stream()
                .filter(_ -> !taken.contains(service.name()))
                .flatMap(store -> leadsTo(service, store));
    return next.anyMatch(
        target -> servers.stream().anyMatch(server -> server.name().equals(target.service())));
  }

  /** The default if the store is of no known kind. */
  StoreKind kind() {
    return kind;
  }

  /** A fault could not target a server or a gateway that shares its container with a member. */
  private boolean isUsable() {
    return !servers.isEmpty()
        && Stream.concat(servers.stream(), gateways.stream())
            .noneMatch(each -> taken.contains(each.name()))
        && servers.stream().allMatch(each -> clientPort(each).isPresent());
  }

  /** The servers; none if faults cannot target them. */
  List<SeenService> members() {
    return isUsable() ? servers : List.of();
  }

  List<SeenService> gateways() {
    return isUsable() ? gateways : List.of();
  }

  /** The port for gossip, by its purpose, if {@code service} runs a client agent. */
  SortedMap<Integer, Integer> portsOfClientAgent(SeenService service) {
    SortedMap<Integer, Integer> ports = new TreeMap<>();
    process(service).ifPresent(store -> ports.putAll(store.ports()));
    ports.keySet().retainAll(kind.clientAgent().map(ClientAgent::gossipPort).stream().toList());
    return ports;
  }

  /** The ports of a member or a gateway by their purposes. */
  SortedMap<Integer, Integer> ports(SeenService member) {
    SortedMap<Integer, Integer> ports = portsOfClientAgent(member);
    if (servers.contains(member)) {
      process(member).ifPresent(store -> ports.putAll(store.ports()));
      if (kind == ETCD) {
        etcdPeerPort(member).ifPresent(port -> ports.put(ETCD.peerPorts().getFirst(), port));
      }
    }
    clientPort(member).ifPresent(port -> ports.put(kind.clientPort(), port));
    return ports;
  }

  /** A port that requires a client certificate does not answer, but its users show what it is. */
  private Optional<Integer> clientPort(SeenService member) {
    Stream<TargetPort> used =
        kind == ETCD
            ? reached(member)
                .filter(target -> !etcdPeerPort(member).equals(Optional.of(target.port())))
            : cluster.nodes().stream()
                .flatMap(node -> configured(node).stream())
                .flatMap(store -> store.targets().stream())
                .filter(target -> target.service().equals(member.name()));
    return used.map(TargetPort::port)
        .filter(port -> servers.contains(member) ? isOfStore(member, port) : member.listensOn(port))
        .findFirst()
        .or(() -> process(member).flatMap(SeenStore::clientPort))
        .or(() -> member.port(Protocol.STORE_CLIENTS));
  }

  private Optional<Integer> etcdPeerPort(SeenService member) {
    return member
        .port(Protocol.STORE_PEERS)
        .or(() ->
            services.stream()
                .filter(peer -> !peer.equals(member) && connects(member, peer))
                .flatMap(peer -> peer.targetsOf(ETCD.product()))
                .filter(target -> target.service().equals(member.name()))
                .map(TargetPort::port)
                .findFirst());
  }

  private static boolean connects(SeenService member, SeenService peer) {
    return member.targetsOf(ETCD.product()).anyMatch(each -> each.service().equals(peer.name()));
  }

  private boolean isOfStore(SeenService member, int port) {
    return member.ports().stream()
        .anyMatch(each -> each.number() == port && each.program().equals(kind.product()));
  }

  /** What faults and sensors cannot do with this store. */
  List<String> notes() {
    List<String> notes = new ArrayList<>(isUsable() ? List.of() : whyUnusable());
    if (isUsable() && section().equals(Optional.of(ETCD.product()))) {
      notes.add(
          "Patroni uses the v2 API of etcd: faults can target the store, but its keys may be"
              + " unreadable");
    }
    List<SeenService> used =
        gateways().stream().filter(each -> contacted.contains(each.name())).toList();
    if (!used.isEmpty()) {
      notes.add(
          "the agents reach the store through %s, so a fault between a node and only some members has no effect"
              .formatted(Cluster.names(used)));
    }
    if (kind == StoreKind.CONSUL
        && services.stream().filter(each -> process(each).isPresent()).count() > 1) {
      notes.add("a cut drops Consul's gossip over UDP, but other faults on links affect only TCP");
    }
    return notes;
  }

  private List<String> whyUnusable() {
    List<SeenService> shared =
        servers.stream().filter(each -> taken.contains(each.name())).toList();
    if (!shared.isEmpty()) {
      return List.of(
          "faults cannot target the store alone, because it runs in " + Cluster.names(shared));
    }
    if (!gateways.isEmpty()) {
      return List.of(
          "faults cannot target the store, because the agents reach it through "
              + Cluster.names(gateways));
    }
    if (section().isPresent()) {
      return List.of("faults cannot target the store (" + section().get() + ")");
    }
    return contacted.stream()
        .filter(name -> !taken.contains(name))
        .map(
            "the agents connect to `%s`, which only a cut from `everything-else` affects"
                ::formatted)
        .toList();
  }
}
