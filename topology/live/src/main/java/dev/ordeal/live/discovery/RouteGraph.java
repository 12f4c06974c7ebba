package dev.ordeal.live.discovery;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Which port of a proxy or pooler leads to which, and to which nodes: by its configuration, or else
 * by the connections that it had while sessions were open.
 */
final class RouteGraph {
  /** Programs that rewrite a configuration when the leader changes. */
  private static final List<String> TEMPLATING = List.of("confd", "consul-template");

  /** A balancer that chooses at random rarely sends so many to the same server. */
  private static final int SESSIONS_OF_ANY_BALANCER = 8;

  private final SequencedMap<String, SeenService> services = new LinkedHashMap<>();
  private final SequencedMap<ProxyPort, Optional<Forward>> ports = new LinkedHashMap<>();
  private final Cluster cluster;
  private final Map<ProxyPort, Sample> samples;

  RouteGraph(List<SeenService> all, Cluster cluster, Map<ProxyPort, Sample> samples) {
    this.cluster = cluster;
    this.samples = samples;
    for (SeenService service : all) {
      services.put(service.name(), service);
      for (Forward forward : service.forwards()) {
        ports.put(
            new ProxyPort(service.name(), forward.port(), forward.database()),
            Optional.of(forward));
      }
      service.ports().stream()
          .filter(port -> port.protocol() == Protocol.PROXY)
          .filter(
              port -> service.forwards().stream().noneMatch(each -> each.port() == port.number()))
          .forEach(port ->
              ports.put(
                  new ProxyPort(service.name(), port.number(), Optional.empty()),
                  Optional.empty()));
    }
  }

  /** The ports at which clients may be able to reach the cluster. */
  List<ProxyPort> candidates() {
    return ports.keySet().stream()
        .filter(port -> service(port).listensOn(port.port()))
        .filter(
            port -> !nodes(port).isEmpty() || path(port).stream().anyMatch(this::hasUnknownTargets))
        .toList();
  }

  /** A floating target may just as well be a web server, unless the port answers as PostgreSQL. */
  private boolean hasUnknownTargets(ProxyPort port) {
    return forward(port).isEmpty()
        || (forward(port).filter(Forward::floating).isPresent()
            && service(port).ports().stream()
                .anyMatch(
                    each -> each.number() == port.port() && each.protocol() == Protocol.PROXY));
  }

  /** Whether a script may still be creating users or databases. */
  boolean isInitializing() {
    return services.values().stream().anyMatch(SeenService::initializing);
  }

  /** Whether the same port accepts sessions for another database. */
  boolean hasWorkingSibling(ProxyPort port) {
    return samples.entrySet().stream()
        .filter(each ->
            each.getKey().service().equals(port.service()) && each.getKey().port() == port.port())
        .anyMatch(each -> !each.getValue().sessions().isEmpty());
  }

  /** How many sessions show everywhere that {@code port} leads. */
  int sessionsNeeded(ProxyPort port) {
    if (isPgpool(port)) {
      return 1;
    }
    return forward(port)
        .filter(each -> each.targets().size() == 1 || each.selection() != Forward.Selection.UNKNOWN)
        .map(each -> Math.max(1, each.targets().size()))
        .orElse(Math.max(SESSIONS_OF_ANY_BALANCER, cluster.nodes().size()));
  }

  /** Pgpool connects each session to all nodes, and chooses one for its queries at random. */
  boolean isPgpool(ProxyPort port) {
    return service(port).ports().stream()
        .anyMatch(each -> each.number() == port.port() && each.program().equals("pgpool"));
  }

  SeenService service(ProxyPort port) {
    return Optional.ofNullable(services.get(port.service())).orElseThrow();
  }

  /** Empty if the configuration of its program is unknown. */
  Optional<Forward> forward(ProxyPort port) {
    return ports.getOrDefault(port, Optional.empty());
  }

  Optional<Sample> sample(ProxyPort port) {
    return Optional.ofNullable(samples.get(port));
  }

  private List<TargetPort> targets(ProxyPort port) {
    return forward(port)
        .map(Forward::targets)
        .or(() -> sample(port).map(Sample::connections))
        .orElse(List.of());
  }

  /** The ports of the next proxies. */
  List<ProxyPort> next(ProxyPort port) {
    List<TargetPort> targets = targets(port);
    return ports.keySet().stream()
        .filter(each -> !each.equals(port))
        .filter(each -> targets.contains(new TargetPort(each.service(), each.port())))
        .toList();
  }

  /** {@code port} and all that its sessions may pass, the nearest first. */
  List<ProxyPort> path(ProxyPort port) {
    List<ProxyPort> path = new ArrayList<>(List.of(port));
    for (int i = 0; i < path.size(); i++) {
      next(path.get(i)).stream().filter(each -> !path.contains(each)).forEach(path::add);
    }
    return path;
  }

  /** How many proxies a session passes at most, counting this one. */
  int depth(ProxyPort port) {
    List<ProxyPort> seen = new ArrayList<>();
    int depth = 0;
    for (List<ProxyPort> layer = List.of(port); !layer.isEmpty(); depth++) {
      seen.addAll(layer);
      layer =
          layer.stream()
              .flatMap(each -> next(each).stream())
              .filter(each -> !seen.contains(each))
              .toList();
    }
    return depth;
  }

  /** The nodes to which it can lead, whatever their roles. */
  SortedSet<String> nodes(ProxyPort port) {
    SortedSet<String> nodes = new TreeSet<>();
    path(port).stream()
        .flatMap(each -> targets(each).stream())
        .filter(this::isServerOfNode)
        .forEach(target -> nodes.add(target.service()));
    path(port).forEach(each -> landings(each).forEach(nodes::add));
    return nodes;
  }

  private boolean isServerOfNode(TargetPort target) {
    return cluster.nodes().stream()
        .filter(node -> node.name().equals(target.service()))
        .anyMatch(
            node -> node.server().flatMap(SeenServer::port).equals(Optional.of(target.port())));
  }

  /** The nodes that answered its sessions. */
  Stream<String> landings(ProxyPort port) {
    return sample(port).stream()
        .flatMap(sample -> sample.sessions().stream())
        .flatMap(session -> server(session).stream())
        .filter(cluster::contains);
  }

  /** The service whose server answered; empty if that is none of those that were seen. */
  Optional<String> server(Sample.Session session) {
    return services.values().stream()
        .filter(each ->
            each.facts().filter(facts -> facts.startTime().equals(session.startTime())).isPresent())
        .map(SeenService::name)
        .findFirst();
  }

  /** The services to which it passes sessions on. */
  List<String> nextServices(ProxyPort port) {
    return Stream.concat(
            next(port).stream().map(ProxyPort::service),
            targets(port).stream().filter(this::isServerOfNode).map(TargetPort::service))
        .toList();
  }

  /**
   * Whether it leads to one node whatever happens. Without its configuration that shows only if it
   * runs in the node, or if every node has its own.
   */
  boolean isPinned(ProxyPort port) {
    return leadsToOneNode(port)
        && (path(port).stream().allMatch(each -> forward(each).isPresent())
            || nodes(port).contains(port.service())
            || hasSiblingsForAllNodes(port));
  }

  /** Whether nothing was seen that could take it to another node. */
  boolean leadsToOneNode(ProxyPort port) {
    return nodes(port).size() == 1 && path(port).stream().noneMatch(this::follows);
  }

  private boolean hasSiblingsForAllNodes(ProxyPort port) {
    return ports.keySet().stream()
            .filter(each -> forward(each).isEmpty() && each.port() == port.port())
            .filter(this::leadsToOneNode)
            .map(this::nodes)
            .distinct()
            .count()
        == cluster.nodes().size();
  }

  /** Whether its target moves, or its service keeps track of the leader. */
  private boolean follows(ProxyPort port) {
    SeenService service = service(port);
    if (forward(port).filter(Forward::floating).isPresent()) {
      return true;
    }
    if (targets(port).stream().allMatch(target -> target.service().equals(port.service()))) {
      return false;
    }
    return TEMPLATING.stream().anyMatch(service.programs()::contains)
        || service.connections().stream()
            .filter(each -> !service.agent().equals(Optional.of(each.program())))
            .filter(each -> !each.program().equals("haproxy"))
            .anyMatch(each -> reportsLeader(each.target()));
  }

  private boolean reportsLeader(TargetPort target) {
    return Stream.ofNullable(services.get(target.service()))
        .flatMap(service -> service.ports().stream())
        .filter(port -> port.number() == target.port())
        .anyMatch(
            port -> port.protocol() == Protocol.AGENT || port.protocol() == Protocol.STORE_CLIENTS);
  }
}
