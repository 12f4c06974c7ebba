package dev.ordeal.containers.compose;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.live.inspection.RunningPatroni;
import dev.ordeal.live.inspection.RunningPostgres;
import dev.ordeal.live.inspection.RunningService;
import dev.ordeal.live.inspection.RunningService.Listener;
import dev.ordeal.names.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that the environment file still describes the project that runs. */
record CopyFit(InspectedCopy services) {
  private static final String HINT =
      "; correct the file, or write it again with `ordeal adopt --start --force`";

  private static final Logger LOG = Logger.getLogger(CopyFit.class.getName());

  /**
   * Compares the ports of programs that open all of theirs at once.
   *
   * @throws UnsupportedProject if one listens, but not where the file says
   */
  void checkPorts() {
    List<Optional<String>> wrong = new ArrayList<>();
    for (NodeName node : plan().nodes()) {
      wrong.add(wrongPort(node, ServicePorts.POSTGRESQL, "PostgreSQL", "postgres", "postmaster"));
    }
    for (NodeName proxy : plan().proxyNames()) {
      wrong.add(wrongPort(proxy, ServicePorts.PROXY_PRIMARY, "HAProxy", "haproxy"));
      wrong.add(wrongPort(proxy, ServicePorts.PROXY_REPLICAS, "HAProxy", "haproxy"));
    }
    Optional<String> first = wrong.stream().flatMap(Optional::stream).findFirst();
    if (first.isPresent()) {
      throw new UnsupportedProject(first.get() + HINT);
    }
  }

  /** Wrong ports of REST APIs, with which a run is possible. */
  List<String> warnings() {
    return plan().nodes().stream()
        // With Raft, Patroni opens the port for its peers long before that of its REST API.
        .filter(node ->
            services.of(node).filter(each -> !RunningPostgres.in(each).isEmpty()).isPresent())
        .flatMap(node -> wrongPort(node, ServicePorts.REST, "Patroni", "patroni").stream())
        .map(reason -> reason + ", where no fault reaches it" + HINT)
        .toList();
  }

  private Optional<String> wrongPort(
      NodeName member, int purpose, String product, String... programs) {
    List<Listener> listeners = listeners(member);
    String own =
        listeners.stream()
            .filter(each -> List.of(programs).contains(each.process().program()))
            .map(each -> Integer.toString(each.port()))
            .distinct()
            .collect(Collectors.joining(", "));
    return port(member, purpose)
        .filter(port -> !own.isEmpty() && listeners.stream().noneMatch(each -> each.port() == port))
        .map(port ->
            "the environment file expects %s of %s on port %d, but it listens on %s"
                .formatted(product, member, port, own));
  }

  /** The proxies that do not listen yet. */
  List<String> startingProxies() {
    List<String> starting = new ArrayList<>();
    for (NodeName proxy : plan().proxyNames()) {
      if (listeners(proxy).isEmpty() && !services.isUnreadable(proxy)) {
        starting.add(proxy + " does not listen on any port");
      }
    }
    return starting;
  }

  /**
   * Looks for servers of the cluster in services that are no nodes. Their traffic would bypass the
   * faults, and no sensor would see them.
   *
   * @throws UnsupportedProject if the cluster could fail over to one
   */
  void checkNodes() {
    List<String> nodes = InspectedCopy.services(plan(), plan().nodes());
    List<RunningService> others =
        services.all().stream().filter(each -> !nodes.contains(each.name())).toList();
    for (RunningService other : others) {
      List<String> marks = marksOfCluster(other).toList();
      boolean belongs =
          !marks.isEmpty()
              && plan().nodes().stream()
                  .flatMap(node -> services.of(node).stream())
                  .flatMap(CopyFit::marksOfCluster)
                  .anyMatch(marks::contains);
      if (belongs) {
        String message =
            "service %s belongs to the cluster, but is not among the nodes of the environment file"
                .formatted(other.name());
        if (mayBePromoted(other)) {
          throw new UnsupportedProject(message + HINT);
        }
        LOG.warning(message + ", so faults and promises leave it out");
      }
    }
  }

  /** A standby cluster of Patroni has keys of its own, and takes no part in a failover. */
  private boolean mayBePromoted(RunningService other) {
    Optional<RunningPatroni> patroni = RunningPatroni.in(other);
    if (patroni.isEmpty()) {
      return other.processes().stream().anyMatch(each -> each.command().isAgent());
    }
    return patroni.get().text("bootstrap.dcs.standby_cluster.host").isEmpty()
        && plan().nodes().stream()
            .flatMap(node -> services.of(node).flatMap(RunningPatroni::in).stream())
            .anyMatch(node -> node.keyPrefix().equals(patroni.get().keyPrefix()));
  }

  /** The system identifier; and Patroni's keys, which a replica has before it has any data. */
  private static Stream<String> marksOfCluster(RunningService service) {
    return Stream.concat(
        RunningPostgres.in(service).stream().flatMap(each -> each.systemIdentifier().stream()),
        RunningPatroni.in(service).stream()
            .flatMap(patroni ->
                patroni.keyPrefix().stream()
                    .map(prefix -> patroni.store().map(RunningPatroni.Store::hosts) + prefix)));
  }

  private List<Listener> listeners(NodeName member) {
    return services.of(member).stream()
        .flatMap(service -> service.listeners().stream())
        .filter(listener -> !listener.isLoopback())
        .toList();
  }

  private Optional<Integer> port(NodeName member, int purpose) {
    return Optional.ofNullable(plan().compose().orElseThrow().members().get(member.value()))
        .map(ComposePlan.Member::ports)
        .map(ports -> ports.get(purpose));
  }

  private EnvironmentPlan plan() {
    return services.plan();
  }
}
