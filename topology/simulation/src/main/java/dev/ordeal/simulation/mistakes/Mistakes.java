package dev.ordeal.simulation.mistakes;

import dev.ordeal.agent.cycle.AgentParts;
import dev.ordeal.agent.policy.model.Policy;
import dev.ordeal.agent.policy.rules.HaPolicy;
import dev.ordeal.agent.postgres.connection.ServerAnswer;
import dev.ordeal.agent.postgres.connection.SyncRepProcess;
import dev.ordeal.agent.postgres.control.LocalQueries;
import dev.ordeal.agent.store.KeyValueStore;
import dev.ordeal.simulation.ports.InterceptedPort;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;

/** The mistakes planted into an environment; usually none. */
public final class Mistakes {
  public static final Mistakes NONE = new Mistakes(Set.of());

  private final Set<Misbehaviour> planted;

  public Mistakes(Set<Misbehaviour> planted) {
    this.planted = EnumSet.noneOf(Misbehaviour.class);
    this.planted.addAll(planted);
  }

  public boolean include(Misbehaviour misbehaviour) {
    return planted.contains(misbehaviour);
  }

  /** Adds the planted mistakes to the parts of one agent. */
  public AgentParts in(AgentParts original) {
    if (planted.isEmpty()) {
      return original;
    }
    var ports = new MistakenPorts(planted, original);
    var observation = new MistakenObservation(planted);
    Policy policy = MistakenPolicy.of(HaPolicy.STANDARD, planted);
    return new AgentParts(
        original.world(),
        seen -> ports.afterDecision(policy.decide(observation.of(seen))),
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
  public LocalQueries in(LocalQueries original) {
    LocalQueries queries = original;
    if (include(Misbehaviour.VOTES_WITH_THE_REPLAYED_POSITION)) {
      queries = withStatus(queries, Mistakes::receivedAsReplayed);
    }
    if (include(Misbehaviour.TAKES_THE_RECEIVED_TIMELINE_FOR_ITS_OWN)) {
      queries = withStatus(queries, Mistakes::onReceivedTimeline);
    }
    if (include(Misbehaviour.VOTES_BEFORE_THE_RECEIVER_STOPPED)) {
      queries =
          InterceptedPort.on(
              LocalQueries.class, queries, Map.of("sleepsWithoutUpstream", (_, _) -> true));
    }
    if (include(Misbehaviour.IGNORES_THE_CHECKPOINTER)) {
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
  public KeyValueStore in(KeyValueStore original) {
    return include(Misbehaviour.TAKES_OVER_WITHOUT_COMPARING_SYNC)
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

  /** The members of the store that an agent uses. */
  public <T> List<T> endpoints(List<T> all) {
    return include(Misbehaviour.KEEPS_ONE_STORE_ENDPOINT) ? all.subList(0, 1) : all;
  }
}
