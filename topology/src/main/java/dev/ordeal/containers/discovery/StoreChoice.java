package dev.ordeal.containers.discovery;

import dev.ordeal.environment.plan.StoreKind;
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
 * The members of the store that the agents use: the servers that they are configured for or
 * connected to, also through a proxy, and the peers of those.
 */
final class StoreChoice {
  static final StoreKind KIND = StoreKind.DEFAULT;

  private final List<SeenService> services;
  private final Cluster cluster;
  private final Set<Target> reached = new LinkedHashSet<>();

  /** The services to which the agents themselves connect. */
  private final SortedSet<String> contacted = new TreeSet<>();

  StoreChoice(List<SeenService> services, Cluster cluster) {
    this.services = services;
    this.cluster = cluster;
    Deque<Target> next = new ArrayDeque<>();
    for (SeenService node : cluster.nodes()) {
      store(node).ifPresent(store -> next.addAll(store.targets()));
      node.agent().ifPresent(agent -> node.targetsOf(agent).forEach(next::add));
    }
    next.forEach(target -> contacted.add(target.service()));
    while (!next.isEmpty()) {
      Target target = next.remove();
      if (reached.add(target)) {
        services.stream()
            .filter(service -> service.name().equals(target.service()))
            .flatMap(service -> behind(service, target.port()))
            .forEach(next::add);
      }
    }
  }

  private static Optional<SeenPatroni.Store> store(SeenService node) {
    return node.patroni().flatMap(SeenPatroni::store);
  }

  /** Where the program at {@code port} passes requests on to, or has its peers. */
  private static Stream<Target> behind(SeenService service, int port) {
    List<Forward> forwards =
        service.forwards().stream().filter(each -> each.port() == port).toList();
    if (!forwards.isEmpty()) {
      return forwards.stream().flatMap(forward -> forward.targets().stream());
    }
    return service.ports().stream()
        .filter(each -> port == Target.UNKNOWN || each.number() == port)
        .filter(each -> each.protocol() != Protocol.SERVER)
        .flatMap(each -> service.targetsOf(each.program()));
  }

  /** A gateway of the store is the same program, but has no peers that connect to it. */
  private List<SeenService> servers() {
    return services.stream()
        .filter(service -> service.programs().contains(KIND.product()))
        .filter(service -> reached.stream().anyMatch(each -> each.service().equals(service.name())))
        .filter(service ->
            peerPort(service).isPresent()
                || service
                    .targetsOf(KIND.product())
                    .allMatch(each -> each.service().equals(service.name())))
        .toList();
  }

  /**
   * The members; none if one of them shares its container with a node or a proxy, since a fault
   * could not target it alone, or if the agents use a gateway, which would bypass a cut.
   *
   * @param taken the services that are members already
   */
  List<SeenService> members(List<String> taken) {
    List<SeenService> servers = servers();
    boolean usable =
        servers.stream()
            .allMatch(each -> !taken.contains(each.name()) && clientPort(each).isPresent());
    return usable && gateways().isEmpty() ? servers : List.of();
  }

  /**
   * The services between the agents and the servers. Traffic to them passes no link to a server.
   */
  private List<String> gateways() {
    List<String> servers = servers().stream().map(SeenService::name).toList();
    return services.stream()
        .filter(each -> contacted.contains(each.name()) && !servers.contains(each.name()))
        .filter(each -> !cluster.contains(each.name()))
        .filter(each ->
            reached.stream()
                .filter(target -> target.service().equals(each.name()))
                .flatMap(target -> behind(each, target.port()))
                .anyMatch(target -> servers.contains(target.service())))
        .map(SeenService::name)
        .toList();
  }

  /** The ports of a member by their purposes. */
  SortedMap<Integer, Integer> ports(SeenService member) {
    SortedMap<Integer, Integer> ports = new TreeMap<>();
    clientPort(member).ifPresent(port -> ports.put(KIND.clientPort(), port));
    peerPort(member).ifPresent(port -> ports.put(KIND.peerPorts().getFirst(), port));
    return ports;
  }

  /** A port that requires a client certificate does not answer, but its users show what it is. */
  private Optional<Integer> clientPort(SeenService member) {
    return reached.stream()
        .filter(target -> target.service().equals(member.name()))
        .map(Target::port)
        .filter(port -> isOfStore(member, port) && !peerPort(member).equals(Optional.of(port)))
        .findFirst()
        .or(() -> member.port(Protocol.STORE_CLIENTS));
  }

  private Optional<Integer> peerPort(SeenService member) {
    return member
        .port(Protocol.STORE_PEERS)
        .or(() ->
            services.stream()
                .filter(peer -> !peer.equals(member) && connects(member, peer))
                .flatMap(peer -> peer.targetsOf(KIND.product()))
                .filter(target -> target.service().equals(member.name()))
                .map(Target::port)
                .findFirst());
  }

  private static boolean connects(SeenService member, SeenService peer) {
    return member.targetsOf(KIND.product()).anyMatch(each -> each.service().equals(peer.name()));
  }

  private static boolean isOfStore(SeenService member, int port) {
    return member.ports().stream()
        .anyMatch(each -> each.number() == port && each.program().equals(KIND.product()));
  }

  /** What faults and sensors cannot do with this store. */
  List<String> notes(List<String> taken) {
    List<String> notes = new ArrayList<>();
    Optional<String> section = store(cluster.primary()).map(SeenPatroni.Store::section);
    if (members(taken).isEmpty()) {
      List<SeenService> shared =
          servers().stream().filter(each -> taken.contains(each.name())).toList();
      if (!shared.isEmpty()) {
        notes.add(
            "faults cannot target the store alone, because it runs in " + Cluster.names(shared));
      } else if (!gateways().isEmpty()) {
        notes.add(
            "faults cannot target the store, because the agents reach it through "
                + String.join(", ", gateways()));
      } else if (section.isPresent()) {
        notes.add("faults cannot target the store (" + section.get() + ")");
      } else {
        contacted.stream()
            .filter(name -> !taken.contains(name))
            .forEach(name ->
                notes.add(
                    "the agents connect to `%s`, which stays reachable when a node is cut off"
                        .formatted(name)));
      }
    } else if (section.equals(Optional.of(KIND.product()))) {
      notes.add(
          "Patroni uses the v2 API of %s: faults can target the store, but its keys may be unreadable"
              .formatted(KIND.product()));
    }
    return notes;
  }
}
