package dev.ordeal.simulation.mistakes;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Policy;
import dev.ordeal.agent.policy.model.TakeoverDelay;
import dev.ordeal.agent.policy.rules.HaPolicy;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/** Adds planted mistakes to a policy. */
final class MistakenPolicy {
  private static final Map<PlantedBug, String> REMOVED_RULES = new EnumMap<>(PlantedBug.class);
  private static final Map<PlantedBug, BiFunction<Observation, Decision, Decision>>
      CHANGED_DECISIONS = new EnumMap<>(PlantedBug.class);

  static {
    REMOVED_RULES.put(PlantedBug.MINDS_NO_OTHER_LEADER, "leadership-lost");
    REMOVED_RULES.put(PlantedBug.MINDS_NO_LOST_KEY, "primary-without-key");
    REMOVED_RULES.put(PlantedBug.MINDS_NO_UNREACHABLE_STORE, "store-unreachable");
    REMOVED_RULES.put(PlantedBug.MINDS_NO_DIVERGED_LOG, "log-diverged");
    REMOVED_RULES.put(PlantedBug.MINDS_NO_NEW_LEADER, "following");
    REMOVED_RULES.put(PlantedBug.MINDS_NO_DEAD_SERVER, "server-down");
    REMOVED_RULES.put(PlantedBug.MINDS_NO_JOB, "job-under-way");
    REMOVED_RULES.put(PlantedBug.MINDS_NO_STALLED_JOB, "job-stalled");
    CHANGED_DECISIONS.put(PlantedBug.TAKES_THE_KEY_WITHOUT_ASKING, MistakenPolicy::raceAnyway);
    CHANGED_DECISIONS.put(
        PlantedBug.TAKES_THE_END_OF_A_LEASE_FOR_THE_END_OF_ITS_LEADER,
        (seen, original) ->
            TakeoverDelay.objection(seen).filter(original.reason()::equals).isPresent()
                ? raceAnyway(seen, original)
                : original);
    CHANGED_DECISIONS.put(
        PlantedBug.LETS_NOFAILOVER_STANDBYS_VOTE,
        (_, original) ->
            original.rule().equals("leader-race")
                ? without(original, Action.Follow.class)
                : original);
    CHANGED_DECISIONS.put(PlantedBug.PROMOTES_BEFORE_THE_SYNC_KEY, MistakenPolicy::promoteAtOnce);
    CHANGED_DECISIONS.put(
        PlantedBug.KEEPS_NAMES_FROM_THE_SERVER,
        (_, original) -> without(original, Action.SetSynchronousNames.class));
    CHANGED_DECISIONS.put(
        PlantedBug.WRITES_THE_SYNC_KEY_BEFORE_THE_NAMES, MistakenSynchronousSteps::keyFirst);
    CHANGED_DECISIONS.put(
        PlantedBug.TAKES_THE_NAMES_BEFORE_THE_SYNC_KEY, MistakenSynchronousSteps::namesFirst);
    CHANGED_DECISIONS.put(
        PlantedBug.HANDS_OVER_BEFORE_THE_SERVER_STOPPED, MistakenPolicy::releaseFirst);
  }

  private MistakenPolicy() {}

  static Policy of(HaPolicy standard, Set<PlantedBug> planted) {
    HaPolicy remaining = standard;
    for (Map.Entry<PlantedBug, String> rule : REMOVED_RULES.entrySet()) {
      remaining = planted.contains(rule.getKey()) ? remaining.without(rule.getValue()) : remaining;
    }
    Policy policy = remaining;
    for (Map.Entry<PlantedBug, BiFunction<Observation, Decision, Decision>> change :
        CHANGED_DECISIONS.entrySet()) {
      policy = planted.contains(change.getKey()) ? changed(policy, change.getValue()) : policy;
    }
    return policy;
  }

  private static Policy changed(
      Policy original, BiFunction<Observation, Decision, Decision> change) {
    return seen -> change.apply(seen, original.decide(seen));
  }

  private static Decision raceAnyway(Observation seen, Decision original) {
    boolean free = seen.storeReachable() && seen.store().leader().isEmpty();
    boolean mayRace = free && seen.server().isReplica() && seen.lease().id().isPresent();
    return mayRace && original.actions().isEmpty() && original.rule().equals("leader-race")
        ? new Decision(
            original.rule(),
            "takes the key",
            List.of(new Action.TakeLeaderKey(), new Action.Promote()))
        : original;
  }

  private static Decision promoteAtOnce(Observation seen, Decision original) {
    return original.promotes() ? without(original, Action.WriteSync.class) : original;
  }

  private static Decision releaseFirst(Observation seen, Decision original) {
    List<Action> actions = new ArrayList<>();
    for (Action action : original.actions()) {
      if (action instanceof Action.HandOver) {
        actions.add(new Action.ReleaseLeaderKey());
      }
      actions.add(action);
    }
    return new Decision(original.rule(), original.reason(), actions);
  }

  private static Decision without(Decision original, Class<? extends Action> kind) {
    return new Decision(
        original.rule(),
        original.reason(),
        original.actions().stream().filter(action -> !kind.isInstance(action)).toList());
  }
}
