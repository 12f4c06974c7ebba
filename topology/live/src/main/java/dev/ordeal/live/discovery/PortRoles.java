package dev.ordeal.live.discovery;

import dev.ordeal.live.discovery.Forward.Selection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Tells whether each port of a proxy is for writes or for reads, by where its test sessions have
 * landed.
 */
record PortRoles(RouteGraph graph, Cluster cluster) {
  /** For proxies whose health checks are unknown. */
  private static final Duration LEAST_SETTLING = Duration.ofSeconds(3);

  /** PgBouncer waits 15 s after a failed login to a server, and Pgpool checks every 10 s or so. */
  private static final Duration FOR_POOLER = Duration.ofSeconds(20);

  private static final Duration FOR_LOGIN = Duration.ofSeconds(2);

  /** What sessions at a port can rely on. */
  enum Role {
    /** They all reach the primary. */
    WRITES,
    /** They all reach replicas. */
    READS,
    /** They reach replicas or the primary. */
    READS_ANYWHERE,
    /** The proxy sends writes to the primary and spreads queries, as Pgpool does. */
    WRITES_AND_READS,
    /** They reach the same node, whatever its role. */
    PINNED,
    /** They reach a server outside the cluster. */
    ELSEWHERE,
    /** None could be opened. */
    FAILED;

    boolean takesWrites() {
      return this == WRITES || this == WRITES_AND_READS;
    }

    boolean takesReads() {
      return this == READS || this == READS_ANYWHERE || this == WRITES_AND_READS;
    }
  }

  List<Sample.Session> sessions(ProxyPort port) {
    return graph.sample(port).map(Sample::sessions).orElse(List.of());
  }

  Optional<Failure> failure(ProxyPort port) {
    return graph.sample(port).flatMap(Sample::failure);
  }

  /** The nodes that are no servers of {@code port}, if its health check selects the primary. */
  List<String> omittedNodes(ProxyPort port) {
    Set<String> servers = graph.nodes(port);
    return selection(port) == Selection.PRIMARY && !servers.isEmpty()
        ? cluster.nodes().stream()
            .map(SeenService::name)
            .filter(node -> !servers.contains(node))
            .toList()
        : List.of();
  }

  /**
   * Whether it takes no session only because a node that it omits has been elected. After another
   * election it is the port for writes, and the result must not depend on that.
   */
  private boolean omitsPrimary(ProxyPort port) {
    boolean closes =
        sessions(port).isEmpty() && failure(port).filter(each -> !each.refused()).isPresent();
    return closes
        && graph.path(port).stream()
            .anyMatch(each ->
                graph.nodes(each).size() > 1
                    && omittedNodes(each).contains(cluster.primary().name()));
  }

  /** A session that succeeded at {@code port}; without one, the session that is expected. */
  Sample.Session session(ProxyPort port) {
    SeenServer.Facts primary = cluster.primary().facts().orElseThrow();
    String database = port.database().orElse(primary.database());
    return sessions(port).stream()
        .findFirst()
        .orElse(new Sample.Session(primary.user(), database, database, primary.startTime(), true));
  }

  Role of(ProxyPort port) {
    if (sessions(port).isEmpty()) {
      return omitsPrimary(port) ? Role.WRITES : Role.FAILED;
    }
    if (graph.landings(port).findAny().isEmpty()) {
      return Role.ELSEWHERE;
    }
    if (graph.isPinned(port)) {
      return Role.PINNED;
    }
    return inherited(port).orElseGet(() -> observed(port));
  }

  /**
   * The role of the next proxies, if they agree. A pooler reuses its connections, so its own
   * sessions do not show everywhere that the next proxy leads.
   */
  private Optional<Role> inherited(ProxyPort port) {
    List<Role> roles =
        graph.next(port).stream()
            .filter(next -> !graph.path(next).contains(port))
            .map(this::of)
            .distinct()
            .toList();
    return graph.forward(port).isPresent()
            && selection(port) == Selection.UNKNOWN
            && roles.size() == 1
        ? Optional.of(roles.getFirst()).filter(role -> role.takesWrites() || role.takesReads())
        : Optional.empty();
  }

  private Selection selection(ProxyPort port) {
    return graph.forward(port).map(Forward::selection).orElse(Selection.UNKNOWN);
  }

  private Role observed(ProxyPort port) {
    Selection selection = selection(port);
    if (selection == Selection.REPLICAS_OR_PRIMARY) {
      return Role.READS_ANYWHERE;
    }
    if (allWrote(port) && selection != Selection.REPLICAS) {
      return reachesReplica(port) || (graph.isPgpool(port) && graph.nodes(port).size() > 1)
          ? Role.WRITES_AND_READS
          : Role.WRITES;
    }
    return reachesPrimary(port) ? Role.READS_ANYWHERE : Role.READS;
  }

  private boolean allWrote(ProxyPort port) {
    return sessions(port).stream().allMatch(Sample.Session::wrote);
  }

  private boolean reachesPrimary(ProxyPort port) {
    return graph.landings(port).anyMatch(cluster.primary().name()::equals);
  }

  private boolean reachesReplica(ProxyPort port) {
    return !graph.landings(port).allMatch(cluster.primary().name()::equals);
  }

  /**
   * A reason to look at {@code port} again. HAProxy takes all servers for up when it starts, and a
   * new replica for down until it has passed {@code rise} checks.
   */
  Optional<Obstacle> unsettled(ProxyPort port) {
    Duration settling =
        graph.path(port).stream()
            .flatMap(each -> graph.forward(each).stream())
            .map(Forward::settling)
            .reduce(LEAST_SETTLING, (one, other) -> one.compareTo(other) > 0 ? one : other);
    if (of(port) == Role.FAILED) {
      boolean refused = failure(port).filter(Failure::refused).isPresent();
      boolean checks = graph.forward(port).filter(each -> each.settling().isPositive()).isPresent();
      boolean innerFails = graph.next(port).stream().anyMatch(next -> of(next) == Role.FAILED);
      Duration patience = checks || innerFails ? settling : FOR_POOLER;
      if (graph.hasWorkingSibling(port) && !innerFails) {
        patience = FOR_LOGIN;
      } else if (refused) {
        patience = graph.isInitializing() ? FOR_POOLER : FOR_LOGIN;
      }
      return Optional.of(Obstacle.doubt(port + " accepts no session", patience, ""));
    }
    return isAsConfigured(port)
        ? Optional.empty()
        : Optional.of(
            Obstacle.doubt("the health checks behind " + port + " are settling", settling, ""));
  }

  /** Whether the sessions show what the configuration lets expect, so that waiting adds nothing. */
  private boolean isAsConfigured(ProxyPort port) {
    if (failure(port).isPresent()) {
      return false;
    }
    return switch (of(port)) {
      case PINNED, WRITES_AND_READS -> true;
      case ELSEWHERE -> sessions(port).stream().allMatch(each -> graph.server(each).isPresent());
      default ->
          switch (selection(port)) {
            case PRIMARY -> allWrote(port);
            case REPLICAS -> !reachesPrimary(port);
            case REPLICAS_OR_PRIMARY -> true;
            case UNKNOWN -> inherited(port).isPresent();
          };
    };
  }
}
