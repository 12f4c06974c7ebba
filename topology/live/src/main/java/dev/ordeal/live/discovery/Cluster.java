package dev.ordeal.live.discovery;

import dev.ordeal.live.inspection.CommandLine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The services whose servers share a system identifier, and thus replicate from one another.
 *
 * @param nodes at least two, in the order of their names
 */
record Cluster(List<SeenService> nodes) {
  static final String LOGIN_HINT =
      "add `compose.logins` to the environment file and try again;"
          + " pg_hba.conf must admit that user from the project's network";

  /** Nothing else is starting by then, but a service may be between two programs. */
  private static final Duration FOR_ANOTHER_SERVER = Duration.ofSeconds(10);

  /** An agent may still be writing {@code pg_hba.conf} or creating users. */
  private static final Duration FOR_LOGIN = Duration.ofSeconds(10);

  private static final Duration FOR_REPLICATION = Duration.ofSeconds(90);
  private static final Duration FOR_AGENT = Duration.ofSeconds(10);
  private static final Duration FOR_API = Duration.ofSeconds(10);

  /** The cluster to judge; empty if there is none, or no clear choice. */
  static Optional<Cluster> in(List<SeenService> services) {
    List<List<SeenService>> candidates = candidates(services);
    if (candidates.size() != 1) {
      return Optional.empty();
    }
    List<SeenService> all = candidates.getFirst();
    List<SeenService> nodes = all.stream().filter(each -> !isOfStandbyCluster(each)).toList();
    boolean onlyStandbyIsManaged =
        nodes.size() < all.size() && nodes.stream().noneMatch(SeenService::isManaged);
    return nodes.size() < 2 || onlyStandbyIsManaged
        ? Optional.empty()
        : Optional.of(new Cluster(nodes));
  }

  /** Replicating servers without an agent count only if no others have one. */
  private static List<List<SeenService>> candidates(List<SeenService> services) {
    Map<String, List<SeenService>> groups = new TreeMap<>();
    for (SeenService service : servers(services)) {
      service
          .server()
          .flatMap(SeenServer::systemIdentifier)
          .ifPresent(id -> groups.computeIfAbsent(id, _ -> new ArrayList<>()).add(service));
    }
    List<List<SeenService>> replicating =
        groups.values().stream().filter(group -> group.size() > 1).toList();
    List<List<SeenService>> managed =
        replicating.stream()
            .filter(group -> group.stream().anyMatch(SeenService::isManaged))
            .toList();
    return managed.isEmpty() ? replicating : managed;
  }

  private static List<SeenService> servers(List<SeenService> services) {
    return services.stream()
        .filter(each -> each.server().flatMap(SeenServer::port).isPresent())
        .toList();
  }

  static boolean isOfStandbyCluster(SeenService service) {
    return service.patroni().filter(SeenPatroni::isOfStandbyCluster).isPresent();
  }

  /** Why {@link #in} finds none, once no service is starting any more. */
  static Obstacle absence(List<SeenService> services) {
    List<List<SeenService>> candidates = candidates(services);
    if (candidates.size() > 1) {
      return Obstacle.refusal(
          "the project has %d clusters (%s), and only one can be judged"
              .formatted(
                  candidates.size(),
                  candidates.stream()
                      .map(Cluster::names)
                      .sorted()
                      .collect(Collectors.joining("; "))),
          Duration.ZERO,
          "move the other services into a Compose profile");
    }
    if (!candidates.isEmpty()) {
      return Obstacle.refusal(
          "the servers %s form a standby cluster, which accepts no writes"
              .formatted(
                  names(
                      candidates.getFirst().stream().filter(Cluster::isOfStandbyCluster).toList())),
          FOR_ANOTHER_SERVER,
          "remove `standby_cluster` from their configuration to judge them");
    }
    return services.stream()
        .filter(each -> !each.state().runs())
        .filter(each ->
            isMeantAsNode(each) || (each.state().hasFailed() && servers(services).isEmpty()))
        .min(
            Comparator.comparing((SeenService each) -> each.state().omission().isPresent())
                .thenComparing(each -> !isMeantAsNode(each)))
        .map(StartingServices::exit)
        .orElseGet(() -> tooFew(servers(services), omissions(services)));
  }

  /** As the first process, Patroni exits with code 0 whatever has happened. */
  private static boolean isMeantAsNode(SeenService service) {
    return ClusterPrograms.anyOfNode(service.commanded())
        || ClusterPrograms.anyOfAgent(service.scripted());
  }

  private static Obstacle tooFew(List<SeenService> servers, String omissions) {
    String reason =
        switch (servers.size()) {
          case 0 -> "no service runs a PostgreSQL server that other services can reach";
          case 1 -> "only `%s` runs a PostgreSQL server".formatted(servers.getFirst().name());
          default ->
              "the servers %s have different system identifiers, so none is a physical replica of another"
                  .formatted(names(servers));
        };
    return Obstacle.refusal(
        reason + omissions,
        FOR_ANOTHER_SERVER,
        "a failover needs a primary and a streaming replica; enable their profile with --profile,"
            + " if they have one");
  }

  /** What an omitted service would have run is unknown, so it may be the reason. */
  private static String omissions(List<SeenService> services) {
    return services.stream()
        .flatMap(each ->
            each
                .state()
                .omission()
                .map(why -> ", and `%s` is not copied: %s".formatted(each.name(), why))
                .stream())
        .findFirst()
        .orElse("");
  }

  static String names(List<SeenService> services) {
    return services.stream().map(SeenService::name).collect(Collectors.joining(", "));
  }

  /** What keeps it from being healthy: one primary, and every replica streaming. */
  List<Obstacle> obstacles() {
    List<Obstacle> obstacles = new ArrayList<>();
    for (SeenService node : nodes) {
      unusable(node).or(() -> ofServer(node)).ifPresent(obstacles::add);
      node.patroni().flatMap(patroni -> ofAgent(node, patroni)).ifPresent(obstacles::add);
      missingAgent(node).ifPresent(obstacles::add);
    }
    List<SeenService> primaries = nodes.stream().filter(SeenService::isPrimary).toList();
    if (primaries.size() != 1 && nodes.stream().allMatch(node -> node.facts().isPresent())) {
      String reason =
          primaries.isEmpty()
              ? "none of %s is a primary".formatted(names(nodes))
              : "%s are all primaries".formatted(names(primaries));
      obstacles.add(Obstacle.refusal(reason, FOR_REPLICATION, StartingServices.CHECK_PROJECT));
    }
    unseenMembers()
        .forEach(name ->
            obstacles.add(
                Obstacle.refusal(
                    "Patroni's member `%s` runs no server of the cluster".formatted(name),
                    FOR_REPLICATION.multipliedBy(2),
                    StartingServices.CHECK_PROJECT)));
    return obstacles;
  }

  /** repmgrd is started only after the server runs and is registered. */
  Optional<Obstacle> missingAgent(SeenService node) {
    List<SeenService> managed = nodes.stream().filter(SeenService::isManaged).toList();
    boolean likely =
        node.scripted().stream().anyMatch(program -> new CommandLine(List.of(program)).isAgent())
            || managed.stream().anyMatch(other -> StartingServices.isConfiguredLike(node, other));
    boolean possible =
        !managed.isEmpty()
            || ClusterPrograms.anyOfAgent(node.scripted())
            || ClusterPrograms.anyOfAgent(node.programs());
    return Optional.of(
            Obstacle.doubt(
                "`%s` has not started its agent".formatted(node.name()),
                likely ? StartingServices.FOR_NODE : FOR_AGENT,
                ""))
        .filter(_ -> possible && !node.isManaged());
  }

  private static Optional<Obstacle> unusable(SeenService node) {
    return node.state()
        .definition()
        .networkOwner()
        .map(owner ->
            Obstacle.refusal(
                "the server of `%s` shares its address with that of `%s`, so a fault cannot target it alone"
                    .formatted(node.name(), owner),
                Duration.ZERO,
                "remove `network_mode` from the nodes"));
  }

  private static Optional<Obstacle> ofServer(SeenService node) {
    String name = node.name();
    if (node.facts().isEmpty()) {
      Optional<Failure> failure = node.server().flatMap(SeenServer::failure);
      String detail = failure.map(each -> " (" + each.message() + ")").orElse("");
      return Optional.of(
          failure.filter(Failure::refused).isPresent()
              ? Obstacle.refusal(
                  "`%s` refuses every login that was found%s".formatted(name, detail),
                  FOR_LOGIN,
                  LOGIN_HINT)
              : Obstacle.refusal(
                      "the server of `%s` accepts no session%s".formatted(name, detail),
                      FOR_REPLICATION,
                      StartingServices.CHECK_PROJECT)
                  .withLogOf(node));
    }
    boolean waits =
        node.facts().filter(facts -> facts.inRecovery() && !facts.streaming()).isPresent()
            && node.patroni().filter(SeenPatroni::doesNotStream).isEmpty();
    return Optional.of(
            Obstacle.refusal(
                    "replica `%s` is not streaming".formatted(name),
                    FOR_REPLICATION,
                    StartingServices.CHECK_PROJECT)
                .withLogOf(node))
        .filter(_ -> waits);
  }

  private static Optional<Obstacle> ofAgent(SeenService node, SeenPatroni patroni) {
    String name = node.name();
    if (patroni.api().isEmpty()) {
      return Optional.of(
          Obstacle.doubt(
              "the REST API of `%s` does not answer".formatted(name),
              FOR_API,
              "the REST API of `%s` does not answer at its address, so only SQL shows its state"
                  .formatted(name)));
    }
    return patroni
        .api()
        .map(SeenPatroni.Api::state)
        .filter(state -> !state.equals("running"))
        .map(state ->
            Obstacle.refusal(
                    "Patroni reports `%s` as %s".formatted(name, state),
                    FOR_REPLICATION,
                    StartingServices.CHECK_PROJECT)
                .withLogOf(node));
  }

  private List<String> unseenMembers() {
    List<SeenPatroni> agents = nodes.stream().flatMap(node -> node.patroni().stream()).toList();
    return agents.stream()
        .flatMap(agent -> agent.api().stream())
        .flatMap(api -> api.members().stream())
        .distinct()
        .filter(member -> agents.stream().noneMatch(agent -> agent.name().equals(member)))
        .toList();
  }

  /** The primary of a cluster without {@link #obstacles}. */
  SeenService primary() {
    return nodes.stream().filter(SeenService::isPrimary).findFirst().orElseThrow();
  }

  boolean contains(String service) {
    return nodes.stream().anyMatch(node -> node.name().equals(service));
  }
}
