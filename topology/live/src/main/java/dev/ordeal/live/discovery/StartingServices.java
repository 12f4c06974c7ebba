package dev.ordeal.live.discovery;

import dev.ordeal.live.discovery.ServiceState.Definition;
import dev.ordeal.live.discovery.ServiceState.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the services that have not finished their start, so that no part of a cluster is taken for
 * the whole.
 */
final class StartingServices {
  static final String CHECK_PROJECT = "check that `docker compose up` gives a working cluster";

  /** How long a service that only may become a node or a proxy delays a healthy cluster. */
  static final Duration AFTER_HEALTHY = Duration.ofSeconds(10);

  /** The engine's pauses between restarts double from 0.1 s: this many take about a minute. */
  private static final int MOST_RESTARTS = 9;

  /** An agent tries again after its {@code loop_wait}, and a script may sleep. */
  static final Duration FOR_NODE = Duration.ofMinutes(2);

  private static final Duration FOR_STORE = Duration.ofMinutes(1);
  private static final Duration FOR_SCRIPT = Duration.ofMinutes(1);
  private static final Duration FOR_PORT = Duration.ofSeconds(30);
  private static final Duration FOR_ANY_PROGRAM = Duration.ofSeconds(5);

  private final List<SeenService> services;

  private StartingServices(List<SeenService> services) {
    this.services = services;
  }

  /**
   * @param allStarted whether every service was started or given up
   */
  static List<Obstacle> obstacles(List<SeenService> services, boolean allStarted) {
    var startup = new StartingServices(services);
    List<Obstacle> obstacles = new ArrayList<>();
    services.forEach(service -> startup.obstacle(service).ifPresent(obstacles::add));
    List<String> left =
        services.stream()
            .filter(service -> service.state().status() == Status.CREATED)
            .filter(service -> service.state().omission().isEmpty())
            .map(SeenService::name)
            .toList();
    if (!allStarted || !left.isEmpty()) {
      obstacles.add(
          Obstacle.step(
              left.isEmpty()
                  ? "the services are starting"
                  : "not started yet: " + String.join(", ", left)));
    }
    return obstacles;
  }

  /** A script that has waited long for the cluster gets a little more time once that is healthy. */
  static List<Obstacle> afterHealthy(List<SeenService> services) {
    return services.stream()
        .filter(
            service -> service.server().isEmpty() && ClusterPrograms.anyOfNode(service.upcoming()))
        .map(service -> Obstacle.doubt(mayStartServer(service), AFTER_HEALTHY, ""))
        .toList();
  }

  private static String mayStartServer(SeenService service) {
    return "`%s` may still start a server".formatted(service.name());
  }

  private Optional<Obstacle> obstacle(SeenService service) {
    return switch (service.state().status()) {
      case CREATED ->
          service
              .state()
              .omission()
              .filter(_ -> isExpectedNode(service) || isStoreHost(service))
              .map(_ -> exit(service));
      case EXITED, RESTARTING ->
          Optional.of(service).filter(this::isNeeded).map(StartingServices::exit);
      case STARTING, RUNNING -> {
        if (service.server().flatMap(SeenServer::port).isPresent()) {
          yield Optional.empty();
        }
        yield service
            .patroni()
            .flatMap(patroni -> store(service, patroni))
            .or(() -> missingServer(service))
            .or(() -> missingPort(service));
      }
    };
  }

  /**
   * The obstacle of a service that has exited or is omitted, and without which the project cannot
   * work.
   */
  static Obstacle exit(SeenService service) {
    ServiceState state = service.state();
    if (state.omission().isPresent()) {
      return Obstacle.refusal(
          "service `%s` cannot be copied: %s".formatted(service.name(), state.omission().get()),
          Duration.ZERO,
          "the cluster cannot be judged without it");
    }
    if (state.status() == Status.RESTARTING && state.restarts() < MOST_RESTARTS) {
      return Obstacle.step("`%s` has exited and is being restarted".formatted(service.name()))
          .withLogOf(service);
    }
    String reason =
        "service `%s` %s with %s"
            .formatted(
                service.name(),
                state.status() == Status.EXITED
                    ? "exited"
                    : "was restarted " + state.restarts() + " times and exited again",
                state.exitCodeText());
    return Obstacle.refusal(reason, Duration.ZERO, CHECK_PROJECT).withLogOf(service);
  }

  /** A service that only builds the nodes' image may run their command too, and fail. */
  private boolean isNeeded(SeenService service) {
    return isExpectedNode(service)
        || isStoreHost(service)
        || (service.state().hasFailed() && ClusterPrograms.anyOfProxy(service.commanded()));
  }

  private boolean isStoreHost(SeenService service) {
    return services.stream()
        .flatMap(each -> each.patroni().flatMap(SeenPatroni::store).stream())
        .flatMap(store -> store.targets().stream())
        .anyMatch(host -> host.service().equals(service.name()));
  }

  private boolean isExpectedNode(SeenService service) {
    return isBalancedWithServers(service)
        || services.stream()
            .filter(other -> other.server().isPresent() && !other.equals(service))
            .anyMatch(other -> isConfiguredLike(service, other));
  }

  /** Whether a proxy lists it in one backend with a running server. */
  private boolean isBalancedWithServers(SeenService service) {
    return services.stream()
        .flatMap(each -> each.forwards().stream())
        .map(Forward::targets)
        .filter(targets -> targets.stream().anyMatch(this::isServer))
        .flatMap(List::stream)
        .anyMatch(
            target -> target.service().equals(service.name()) && !service.listensOn(target.port()));
  }

  private boolean isServer(TargetPort target) {
    return services.stream()
        .filter(each -> each.name().equals(target.service()))
        .anyMatch(
            each -> each.server().flatMap(SeenServer::port).equals(Optional.of(target.port())));
  }

  static boolean isConfiguredLike(SeenService service, SeenService node) {
    Definition own = service.state().definition();
    Definition other = node.state().definition();
    return own.variables().equals(other.variables())
        && own.mounts() == other.mounts()
        && (own.command().equals(other.command())
            || ClusterPrograms.anyOfNode(service.commanded()));
  }

  /** Patroni opens its REST API when it has reached the store. */
  private static Optional<Obstacle> store(SeenService service, SeenPatroni patroni) {
    return patroni
        .store()
        .filter(_ -> patroni.api().isEmpty())
        .flatMap(store -> {
          String hosts = String.join(", ", store.hosts());
          if (store.targets().isEmpty() && service.connections().isEmpty()) {
            return Optional.of(
                Obstacle.refusal(
                        "the store of `%s` (%s: %s) is not a service of the project, and a copy cannot reach anything outside"
                            .formatted(service.name(), store.section(), hosts),
                        Duration.ofSeconds(3),
                        "add the store to the project, for example with a second Compose file")
                    .withLogOf(service));
          }
          return service.ports().stream().anyMatch(port -> port.program().equals("patroni"))
              ? Optional.empty()
              : Optional.of(
                  Obstacle.refusal(
                          "Patroni in `%s` is waiting for its store (%s: %s)"
                              .formatted(service.name(), store.section(), hosts),
                          FOR_STORE,
                          CHECK_PROJECT)
                      .withLogOf(service));
        });
  }

  private Optional<Obstacle> missingServer(SeenService service) {
    String name = service.name();
    if (ClusterPrograms.anyClones(service.programs())) {
      return Optional.of(
          Obstacle.step("`%s` is copying the primary".formatted(name)).withLogOf(service));
    }
    if (isConfiguredAgent(service) || isExpectedNode(service)) {
      Obstacle obstacle;
      if (service.server().isEmpty() && services.stream().anyMatch(StartingServices::leads)) {
        String reason = "`%s` has not joined the running primary".formatted(name);
        obstacle = Obstacle.refusal(reason, FOR_NODE, CHECK_PROJECT);
      } else {
        // The engine restarts a service that ran for 10 s at once, so it is rarely seen to be down.
        int restarts = service.state().restarts();
        obstacle =
            Obstacle.step(
                "`%s` has not started its server%s"
                    .formatted(
                        name, restarts > 1 ? ", and has exited " + restarts + " times" : ""));
      }
      return Optional.of(obstacle.withLogOf(service));
    }
    boolean prepares =
        service.server().isPresent() || ClusterPrograms.anyOfNode(service.upcoming());
    return Optional.of(
            Obstacle.doubt(
                mayStartServer(service),
                FOR_SCRIPT,
                "`%s` seemed to prepare a PostgreSQL server, but none accepted connections"
                    .formatted(name)))
        .filter(_ -> prepares);
  }

  /** Patroni without a scope exits at once. */
  private static boolean isConfiguredAgent(SeenService service) {
    return service.agent().isPresent()
        && service.patroni().filter(patroni -> patroni.keyPrefix().isEmpty()).isEmpty();
  }

  private static boolean leads(SeenService service) {
    return service.isPrimary()
        && service.patroni().flatMap(SeenPatroni::dynamic).isPresent()
            == service.patroni().isPresent();
  }

  private Optional<Obstacle> missingPort(SeenService service) {
    if (!service.ports().isEmpty() || service.state().definition().networkOwner().isPresent()) {
      return Optional.empty();
    }
    String reason = "`%s` does not listen on any port yet".formatted(service.name());
    if (isStoreHost(service)) {
      return Optional.of(Obstacle.refusal(reason, FOR_STORE, CHECK_PROJECT).withLogOf(service));
    }
    boolean publishes = !service.state().definition().published().isEmpty();
    boolean expected = publishes || service.state().status() == Status.STARTING;
    return Optional.of(
        Obstacle.doubt(
            reason,
            expected ? FOR_PORT : FOR_ANY_PROGRAM,
            publishes
                ? "`%s` did not listen on its published port; if it is a proxy, clients bypass it"
                    .formatted(service.name())
                : ""));
  }
}
