package dev.ordeal.live.discovery;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.live.discovery.SeenService.Port;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that the running services of a Compose project's copy match the cluster that its
 * environment file declares.
 */
record DeclaredClusterCheck(DeclaredCluster cluster, List<SeenService> services) {
  private static final String HINT =
      "correct the file, or write it again with `ordeal adopt --start --force`";
  private static final List<String> POOLERS = List.of("pgbouncer", "pgpool", "odyssey", "pgcat");

  /** What has not started yet, and what does not fit. */
  List<Obstacle> obstacles() {
    List<Optional<Obstacle>> found = new ArrayList<>();
    List<SeenService> nodes = cluster.plan().nodes().stream().map(this::seen).toList();
    for (NodeName node : cluster.plan().nodes()) {
      // With Raft, Patroni opens the port for its peers long before that of its REST API.
      if (seen(node).server().flatMap(SeenServer::port).isPresent()) {
        found.add(
            wrongPort(node, ServicePorts.POSTGRESQL, "PostgreSQL", "postgres|postmaster")
                .map(DeclaredClusterCheck::refusal));
        found.add(
            wrongPort(node, ServicePorts.REST, "Patroni", "patroni")
                .map(reason -> note(reason + ", where no fault reaches it; " + HINT)));
        found.add(new Cluster(nodes).missingAgent(seen(node)));
      }
    }
    for (NodeName proxy : cluster.plan().proxyNames()) {
      for (int purpose : List.of(ServicePorts.PROXY_PRIMARY, ServicePorts.PROXY_REPLICAS)) {
        found.add(
            wrongPort(proxy, purpose, "HAProxy", "haproxy").map(DeclaredClusterCheck::refusal));
      }
      // A service that cannot be inspected looks as if it had just been created.
      if (ports(proxy).isEmpty() && seen(proxy).state().status() != ServiceState.Status.CREATED) {
        found.add(Optional.of(Obstacle.step(proxy + " does not listen on any port")));
      }
    }
    services.stream()
        .filter(each -> !nodes.contains(each))
        .forEach(each -> found.add(unlisted(each, nodes)));
    return found.stream().flatMap(Optional::stream).toList();
  }

  /** Whether a known pooler runs, or a program other than HAProxy has a port for writes. */
  boolean mayPool() {
    return services.stream().anyMatch(each -> !Collections.disjoint(each.programs(), POOLERS))
        || cluster.plan().members().stream()
            .anyMatch(member -> {
              Integer port = cluster.member(member).ports().get(ServicePorts.PROXY_PRIMARY);
              return port != null && !numbers(member, "haproxy").contains(port);
            });
  }

  /** For programs that open all their ports at once. */
  private Optional<String> wrongPort(
      NodeName member, int purpose, String product, String programs) {
    String own =
        numbers(member, programs).stream().map(String::valueOf).collect(Collectors.joining(", "));
    return Optional.ofNullable(cluster.member(member).ports().get(purpose))
        .filter(port -> !own.isEmpty() && !numbers(member, ".*").contains(port))
        .map(port ->
            "the environment file expects %s of %s on port %d, but it listens on %s"
                .formatted(product, member, port, own));
  }

  /** A server of the cluster that is no node would bypass the faults and the sensors. */
  private static Optional<Obstacle> unlisted(SeenService other, List<SeenService> nodes) {
    if (nodes.stream()
        .flatMap(DeclaredClusterCheck::marks)
        .noneMatch(marks(other).toList()::contains)) {
      return Optional.empty();
    }
    boolean mayBePromoted =
        other.isManaged()
            && !Cluster.isOfStandbyCluster(other)
            && nodes.stream().anyMatch(node -> keys(node).equals(keys(other)));
    String reason =
        "service %s belongs to the cluster, but is not among the nodes of the environment file"
            .formatted(other.name());
    return Optional.of(
        mayBePromoted ? refusal(reason) : note(reason + ", so faults and promises leave it out"));
  }

  /** The system identifier; and Patroni's keys, which a replica has before it has any data. */
  private static Stream<String> marks(SeenService service) {
    var hosts = service.patroni().flatMap(SeenPatroni::store).map(SeenPatroni.Store::hosts);
    return Stream.concat(
        service.server().flatMap(SeenServer::systemIdentifier).stream(),
        keys(service).map(prefix -> hosts + prefix).stream());
  }

  private static Optional<String> keys(SeenService service) {
    return service.patroni().flatMap(SeenPatroni::keyPrefix);
  }

  /** What a run cannot test if it begins now. */
  List<String> untested() {
    var all = new Cluster(cluster.plan().nodes().stream().map(this::seen).toList());
    return cluster.plan().nodes().stream()
        .filter(node -> seen(node).server().flatMap(SeenServer::port).isPresent())
        .filter(node -> all.missingAgent(seen(node)).isPresent())
        .map(node -> "failover to " + node + ", where no agent had started")
        .toList();
  }

  private static Obstacle refusal(String reason) {
    return Obstacle.refusal(reason, Duration.ZERO, HINT);
  }

  private static Obstacle note(String text) {
    return Obstacle.doubt(text, Duration.ZERO, text);
  }

  private List<Integer> numbers(NodeName member, String programs) {
    return ports(member).stream()
        .filter(port -> port.program().matches(programs))
        .map(Port::number)
        .toList();
  }

  private List<Port> ports(NodeName member) {
    SeenService service = seen(member);
    return service.state().definition().networkOwner().map(this::seen).orElse(service).ports();
  }

  private SeenService seen(NodeName member) {
    return seen(cluster.member(member).service());
  }

  private SeenService seen(String service) {
    return services.stream().filter(each -> each.name().equals(service)).findFirst().orElseThrow();
  }
}
