package dev.ordeal.simulation.mistakes;

import dev.ordeal.agent.consul.ConsulApi;
import dev.ordeal.agent.cycle.AgentParts;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Policy;
import dev.ordeal.agent.policy.rules.HaPolicy;
import dev.ordeal.agent.postgres.configuration.ConfigurationWriter;
import dev.ordeal.agent.postgres.connection.ServerAnswer;
import dev.ordeal.agent.postgres.connection.SyncRepProcess;
import dev.ordeal.agent.postgres.control.LocalQueries;
import dev.ordeal.agent.postgres.control.WalArchive;
import dev.ordeal.agent.postgres.storage.WalFolder;
import dev.ordeal.agent.store.KeyValueStore;
import dev.ordeal.agent.zookeeper.ZooKeeperApi;
import dev.ordeal.environment.plan.ClientRoute;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.ProxyPlan;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.simulation.consul.ReleasingSessions;
import dev.ordeal.simulation.ports.InterceptedPort;
import dev.ordeal.simulation.store.SimulatedStore;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The mistakes planted into an environment. */
final class Mistakes {

  private final Set<PlantedBug> planted;

  Mistakes(Set<PlantedBug> planted) {
    this.planted = EnumSet.noneOf(PlantedBug.class);
    this.planted.addAll(planted);
  }

  boolean include(PlantedBug bug) {
    return planted.contains(bug);
  }

  /** A part of the same type, with the mistakes that concern it. */
  Object plantIn(Object part) {
    return switch (part) {
      case AgentParts agent -> in(agent);
      case LocalQueries queries -> in(queries);
      case KeyValueStore store -> in(store);
      case ZooKeeperApi api -> new MistakenZooKeeper(api, this);
      case ConsulApi api when include(PlantedBug.KEEPS_THE_SESSION_BEHAVIOR_RELEASE) ->
          ReleasingSessions.in(api);
      case ConsulApi api -> new MistakenConsul(api, this);
      case SimulatedStore.Client client when include(PlantedBug.KEEPS_ONE_STORE_ENDPOINT) ->
          Records.with(client, "members", client.members().subList(0, 1));
      case Sessions sessions when include(PlantedBug.REPEATS_COMMITS_OF_UNKNOWN_OUTCOME) ->
          (Sessions) (entry, limit) -> new RepeatingSession(() -> sessions.open(entry, limit));
      case EnvironmentPlan plan when include(PlantedBug.ROUTES_TO_ANY_SERVER) ->
          withProxies(plan, "check", ProxyPlan.Check.TCP);
      case EnvironmentPlan plan when include(PlantedBug.LEAVES_OLD_SESSIONS_OPEN) ->
          withProxies(plan, "shutdownSessions", false);
      case ConfigurationWriter writer when include(PlantedBug.LOSES_ACKNOWLEDGED_WRITES) ->
          withLocalCommits(writer);
      case WalFolder folder when include(PlantedBug.ARCHIVES_NO_SKIPPED_TIMELINE) ->
          InterceptedPort.on(WalFolder.class, folder, Map.of("queueHistory", (_, _) -> null));
      case WalArchive archive when include(PlantedBug.ARCHIVES_NO_SKIPPED_TIMELINE) ->
          InterceptedPort.on(WalArchive.class, archive, Map.of("isUsed", (_, _) -> false));
      default -> part;
    };
  }

  private static EnvironmentPlan withProxies(EnvironmentPlan plan, String setting, Object value) {
    return plan.withRoute(
        new ClientRoute.Proxied(
            plan.route().proxies().stream()
                .map(each -> Records.with(each, setting, value))
                .toList()));
  }

  private static ConfigurationWriter withLocalCommits(ConfigurationWriter writer) {
    InterceptedPort.Interceptor write =
        (arguments, call) -> {
          var settings = (DynamicSettings) arguments[0];
          var parameters = new TreeMap<>(settings.postgresql().parameters());
          parameters.put("synchronous_commit", "local");
          arguments[0] =
              Records.with(
                  settings,
                  "postgresql",
                  Records.with(settings.postgresql(), "parameters", parameters));
          return call.proceed();
        };
    return InterceptedPort.on(ConfigurationWriter.class, writer, Map.of("write", write));
  }

  /** Adds the planted mistakes to the parts of one agent. */
  private AgentParts in(AgentParts original) {
    var ports = new MistakenPorts(planted, original);
    var observation = new MistakenObservation(planted);
    Policy policy = MistakenPolicy.of(HaPolicy.STANDARD, planted);
    return new AgentParts(
        original.world(),
        seen -> ports.afterDecision(policy.decide(MistakenKeys.of(observation.of(seen), planted))),
        original.identity(),
        original.addresses(),
        original.tags(),
        original.canBootstrap(),
        original.bootstrapConfiguration(),
        original.settings(),
        ports.dcs(),
        ports.postgres(),
        original.peers(),
        ports.guard(),
        original.watchdog(),
        original.log(),
        original.reload(),
        original.onExit());
  }

  /** Adds the planted mistakes to one agent's queries of its server. */
  private LocalQueries in(LocalQueries original) {
    LocalQueries queries = original;
    if (include(PlantedBug.VOTES_WITH_THE_REPLAYED_POSITION)) {
      queries = withStatus(queries, Mistakes::receivedAsReplayed);
    }
    if (include(PlantedBug.TAKES_THE_RECEIVED_TIMELINE_FOR_ITS_OWN)) {
      queries = withStatus(queries, Mistakes::onReceivedTimeline);
    }
    if (include(PlantedBug.VOTES_BEFORE_THE_RECEIVER_STOPPED)) {
      queries =
          InterceptedPort.on(
              LocalQueries.class, queries, Map.of("sleepsWithoutUpstream", (_, _) -> true));
    }
    if (include(PlantedBug.IGNORES_THE_CHECKPOINTER)) {
      queries =
          InterceptedPort.on(
              LocalQueries.class,
              queries,
              Map.of(
                  "syncRepProcesses",
                  (_, call) ->
                      withIdleCheckpointer((List<?>) Objects.requireNonNull(call.proceed()))));
    }
    return queries;
  }

  private static List<?> withIdleCheckpointer(List<?> processes) {
    return processes.stream()
        .map(each ->
            each instanceof SyncRepProcess.Checkpointer busy
                ? new SyncRepProcess.Checkpointer(true, busy.checkpoint())
                : each)
        .toList();
  }

  /** Adds the planted mistakes to one agent's transactions. */
  private KeyValueStore in(KeyValueStore original) {
    return include(PlantedBug.TAKES_OVER_WITHOUT_COMPARING_SYNC)
        ? UncomparedSync.in(original)
        : original;
  }

  private static LocalQueries withStatus(LocalQueries queries, UnaryOperator<ServerAnswer> change) {
    return InterceptedPort.on(
        LocalQueries.class,
        queries,
        Map.of(
            "status",
            (_, call) -> change.apply((ServerAnswer) Objects.requireNonNull(call.proceed()))));
  }

  private static ServerAnswer onReceivedTimeline(ServerAnswer answer) {
    return new ServerAnswer(
        answer.instance(),
        answer.recovery().flatMap(it -> it.receiver().timeline()).orElse(answer.recordedTimeline()),
        answer.location(),
        answer.recovery(),
        answer.names(),
        answer.clients());
  }

  private static ServerAnswer receivedAsReplayed(ServerAnswer answer) {
    return new ServerAnswer(
        answer.instance(),
        answer.recordedTimeline(),
        answer.location(),
        answer
            .recovery()
            .map(old ->
                new ServerAnswer.Recovery(
                    old.timeline(),
                    old.received().or(answer::replayed),
                    old.replay(),
                    old.receiver(),
                    old.sizes())),
        answer.names(),
        answer.clients());
  }
}
