package dev.ordeal.live.discovery;

import dev.ordeal.environment.plan.ProxyPlan;
import dev.ordeal.live.discovery.PortRoles.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses where clients enter: at the outermost ports that lead to the primary and to replicas. */
final class RouteChoice {
  private static final Duration FOR_PROXY = Duration.ofSeconds(30);
  private static final Duration FOR_ANSWER = Duration.ofSeconds(8);

  /** The checks have settled by then; this only rules out a single unlucky look. */
  private static final Duration FOR_CONFIRMATION = Duration.ofSeconds(2);

  private final List<SeenService> services;
  private final Cluster cluster;
  private final RouteGraph graph;
  private final PortRoles roles;
  private final List<ProxyPort> candidates;
  private final List<ProxyPort> writes;
  private final List<ProxyPort> reads;

  RouteChoice(List<SeenService> services, Cluster cluster, Map<ProxyPort, Sample> samples) {
    this.services = services;
    this.cluster = cluster;
    graph = new RouteGraph(services, cluster, samples);
    roles = new PortRoles(graph, cluster);
    candidates = graph.candidates();
    List<ProxyPort> following = forWrites();
    writes = following.isEmpty() ? poolersInNodes() : following;
    reads = following.isEmpty() ? writes : forReads();
  }

  RouteGraph graph() {
    return graph;
  }

  /** One port for each service, in order of preference; none for a direct route. */
  List<ProxyPort> writes() {
    return writes;
  }

  List<ProxyPort> reads() {
    return reads;
  }

  private List<ProxyPort> having(Predicate<Role> role) {
    return candidates.stream().filter(port -> role.test(roles.of(port))).toList();
  }

  private List<ProxyPort> forWrites() {
    return best(
        having(Role::takesWrites),
        Comparator.comparing((ProxyPort port) -> graph.leadsToOneNode(port))
            .thenComparing(port -> -graph.depth(port))
            .thenComparing(port -> !hasOwnPortForReads(port))
            .thenComparing(port -> !session(port).database().equals("postgres")));
  }

  /** Whether its pooler offers the same database from replicas under another name. */
  private boolean hasOwnPortForReads(ProxyPort port) {
    return having(Role::takesReads).stream()
        .anyMatch(each -> each.database().isPresent() && sameDatabase(each, port));
  }

  private boolean sameDatabase(ProxyPort one, ProxyPort other) {
    return session(one).database().equals(session(other).database());
  }

  private List<ProxyPort> forReads() {
    return best(
        having(Role::takesReads).stream()
            .filter(port -> port.database().isEmpty() || sameDatabase(port, writes.getFirst()))
            .toList(),
        Comparator.comparing((ProxyPort port) -> -graph.depth(port))
            .thenComparing(port -> roles.of(port) != Role.READS));
  }

  /** Those that share the first rank and the database, the published ones first. */
  private List<ProxyPort> best(List<ProxyPort> ports, Comparator<ProxyPort> rank) {
    List<ProxyPort> sorted =
        ports.stream()
            .sorted(
                rank.thenComparing(port -> !isPublished(port))
                    .thenComparing(ProxyPort::service)
                    .thenComparing(ProxyPort::port)
                    .thenComparing(port -> port.database().orElse("")))
            .toList();
    Set<String> taken = new HashSet<>();
    return sorted.stream()
        .filter(port -> rank.compare(port, sorted.getFirst()) == 0)
        .filter(port -> session(port).requested().equals(session(sorted.getFirst()).requested()))
        .filter(port -> taken.add(port.service()))
        .toList();
  }

  private boolean isPublished(ProxyPort port) {
    return graph.service(port).state().definition().published().contains(port.port());
  }

  /** Clients with a list of the nodes can use a pooler in each, if it keeps the database's name. */
  private List<ProxyPort> poolersInNodes() {
    List<ProxyPort> pinned = onePerNode();
    boolean usable =
        pinned.stream()
            .allMatch(port ->
                graph.nodes(port).contains(port.service())
                    && session(port).requested().equals(session(port).database()));
    return usable ? pinned : List.of();
  }

  /** A pooler for each node, among which clients find the primary themselves; or none. */
  private List<ProxyPort> onePerNode() {
    List<ProxyPort> pinned =
        best(
            having(Role.PINNED::equals),
            Comparator.comparing((ProxyPort port) -> -graph.depth(port))
                .thenComparing(port -> !session(port).database().equals("postgres")));
    long nodes = pinned.stream().map(graph::nodes).distinct().count();
    return nodes == cluster.nodes().size() ? pinned : List.of();
  }

  /** Whether clients connect to the nodes: to their servers, or to a pooler in each of them. */
  boolean isDirect() {
    return writes.stream().allMatch(graph::isPinned);
  }

  Sample.Session session(ProxyPort port) {
    return roles.session(port);
  }

  /** Only if the configuration says so: a wrong health check must break a promise. */
  boolean readsIncludePrimary() {
    return reads.stream().anyMatch(this::isMeantForPrimaryToo);
  }

  private boolean isMeantForPrimaryToo(ProxyPort port) {
    return graph.path(port).stream()
        .anyMatch(each ->
            roles.of(each) == Role.WRITES_AND_READS
                || graph
                    .forward(each)
                    .filter(forward -> forward.selection() == Forward.Selection.REPLICAS_OR_PRIMARY)
                    .isPresent());
  }

  /** Empty unless clients connect to the balancers themselves, and all have the same. */
  Optional<ProxyPlan.Balance> balance() {
    List<Optional<ProxyPlan.Balance>> all =
        reads.stream()
            .map(port -> graph.forward(port).flatMap(Forward::balance))
            .distinct()
            .toList();
    return all.size() == 1 ? all.getFirst() : Optional.empty();
  }

  /** Every port that the clients' sessions may pass. */
  List<ProxyPort> used() {
    return Stream.concat(writes.stream(), reads.stream())
        .flatMap(port -> graph.path(port).stream())
        .distinct()
        .toList();
  }

  /** Whether {@code service} runs a proxy for the cluster that no session of the clients passes. */
  boolean bypasses(SeenService service) {
    return isProxyWithoutPort(service)
        || service.ports().stream()
            .map(SeenService.Port::program)
            .distinct()
            .anyMatch(program -> {
              Predicate<ProxyPort> own =
                  port ->
                      port.service().equals(service.name())
                          && service.ports().stream()
                              .anyMatch(each ->
                                  each.number() == port.port() && each.program().equals(program));
              return having(role -> role != Role.ELSEWHERE).stream().anyMatch(own)
                  && used().stream().noneMatch(own);
            });
  }

  /** Reasons to look again before this choice is trusted. */
  List<Obstacle> doubts() {
    List<Obstacle> doubts = new ArrayList<>();
    candidates.forEach(port -> roles.unsettled(port).ifPresent(doubts::add));
    for (SeenService service : services) {
      String name = service.name();
      if (isProxyWithoutPort(service)) {
        doubts.add(
            Obstacle.doubt(
                "the proxy in `%s` has no port for PostgreSQL yet".formatted(name),
                service.forwards().isEmpty() || writes.isEmpty() ? FOR_PROXY : FOR_ANSWER,
                "the proxy in `%s` has no port that leads to the cluster".formatted(name)));
      } else if (writes.isEmpty() && service.port(Protocol.CLOSED).isPresent()) {
        doubts.add(
            Obstacle.doubt(
                "`%s` closes connections without an answer".formatted(name), FOR_ANSWER, ""));
      }
    }
    return doubts;
  }

  /** A proxy for something else has targets; one whose configuration is being rendered has none. */
  private static boolean isProxyWithoutPort(SeenService service) {
    boolean isProxy =
        ClusterPrograms.anyOfProxy(service.programs())
            || ClusterPrograms.anyOfProxy(service.upcoming());
    return isProxy
        && service.state().definition().networkOwner().isEmpty()
        && service.port(Protocol.PROXY).isEmpty()
        && service.forwards().stream()
            .allMatch(each -> each.targets().isEmpty() && !each.floating());
  }

  /** Why clients cannot write, once there are no {@link #doubts}; empty if they can. */
  Optional<Obstacle> refusal() {
    List<ProxyPort> ports = having(role -> role != Role.ELSEWHERE);
    if (!writes.isEmpty() || hasPortForEachNode()) {
      return Optional.empty();
    }
    if (ports.isEmpty()) {
      return services.stream()
          .filter(each -> each.state().omission().isPresent())
          .filter(each -> ClusterPrograms.anyOfProxy(each.commanded()))
          .findFirst()
          .map(StartingServices::exit);
    }
    String primary = cluster.primary().name();
    Optional<ProxyPort> incomplete =
        ports.stream().filter(port -> roles.omittedNodes(port).contains(primary)).findFirst();
    if (incomplete.isPresent()) {
      return Optional.of(
          Obstacle.refusal(
              "%s is for writes, but the primary `%s` is not among its servers"
                  .formatted(incomplete.get(), primary),
              FOR_CONFIRMATION,
              "add every node that can be promoted to the proxy's configuration"));
    }
    String reason =
        "no port of a proxy leads to the primary alone: "
            + ports.stream().map(this::describe).collect(Collectors.joining("; "));
    String hint =
        ports.stream().anyMatch(port -> roles.failure(port).filter(Failure::refused).isPresent())
            ? Cluster.LOGIN_HINT
            : "add a port whose health check asks each agent for /primary";
    return Optional.of(Obstacle.refusal(reason, FOR_CONFIRMATION, hint));
  }

  /** Clients of such proxies find the primary themselves, as they do without a proxy. */
  private boolean hasPortForEachNode() {
    return having(Role.PINNED::equals).stream().map(graph::nodes).distinct().count()
        == cluster.nodes().size();
  }

  private String describe(ProxyPort port) {
    return switch (roles.of(port)) {
      case PINNED -> port + " always leads to `" + graph.nodes(port).first() + "`";
      case READS -> port + " leads to replicas";
      case FAILED ->
          port
              + " accepts no session"
              + roles.failure(port).map(each -> " (" + each.message() + ")").orElse("");
      default -> port + " leads to any node";
    };
  }

  /** What the clients of a run do differently from what the user may expect. */
  List<String> notes() {
    List<String> notes = new ArrayList<>();
    List<ProxyPort> used = used();
    Set<String> seen = new HashSet<>(used.stream().map(ProxyPort::service).toList());
    for (ProxyPort port : having(role -> role == Role.FAILED || role == Role.PINNED)) {
      if (seen.add(port.service())) {
        notes.add(describe(port) + ", so clients bypass it and verdicts leave it out");
      }
    }
    writes.stream()
        .filter(port -> graph.leadsToOneNode(port) && !graph.isPinned(port))
        .forEach(port ->
            notes.add(
                port + " leads to the primary; only a run shows whether it follows a failover"));
    for (ProxyPort port : used) {
      for (String node : roles.omittedNodes(port)) {
        notes.add(
            "`%s` is not among the servers of %s, so writes fail there if it is promoted"
                .formatted(node, port));
      }
    }
    if (!readsIncludePrimary()) {
      reads.stream()
          .filter(port -> roles.of(port) == Role.READS_ANYWHERE)
          .forEach(port ->
              notes.add(
                  port
                      + " sends reads to the primary too, which breaks `reads-misrouted`; if that"
                      + " is intended, set `route.reads-include-primary: true`"));
    }
    return notes;
  }
}
