package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A kind of random schedule in which the store comes back with other contents: from a snapshot that
 * names a former leader, or empty after an outage in which the leader has stepped down.
 *
 * @param empty whether it has lost all keys
 * @param excusesAgents whether writes may be lost, and a snapshot may give two primaries
 */
record StoreRestored(boolean empty, boolean excusesAgents) implements ScheduleKind {
  private static final String SNAPSHOT = "store-snapshot";

  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    List<DraftStep> steps = new ArrayList<>();
    Duration lease = randomSteps.plan().agent().timeToLive();
    DraftStep change;
    if (empty) {
      Object cut =
          group("between", "every-node", "and", "every-dcs-member", "by", randomSteps.manner());
      steps.add(new DraftStep(Duration.ZERO, "cut", cut, Optional.of(lease.multipliedBy(3))));
      change = DraftStep.once(lease.multipliedBy(2), "delete-keys", "all");
    } else {
      steps.add(DraftStep.once(randomSteps.after(), SNAPSHOT, "take"));
      steps.add(FaultKind.SWITCHOVER.generate(randomSteps));
      steps.add(DraftStep.waiting(randomSteps.between(3, 10)));
      change = DraftStep.once(randomSteps.after(), SNAPSHOT, "restore");
    }
    if (randomSteps.between(1, 4) > 1) {
      steps.add(randomSteps.pick(FaultKind.swarm(randomSteps)).generate(randomSteps));
    }
    steps.add(change);
    steps.add(DraftStep.waiting(randomSteps.between(10, 20)));
    return steps;
  }

  /** The keys no longer tell who leads. */
  @Override
  public List<String> excludedPromises(List<DraftStep> steps) {
    if (!excusesAgents) {
      return List.of(ScheduleGenerator.MISROUTED);
    }
    List<String> excluded = new ArrayList<>(ScheduleGenerator.ABOUT_LOST_WRITES);
    excluded.add(ScheduleGenerator.MISROUTED);
    if (!empty) {
      excluded.addAll(
          List.of(ScheduleGenerator.LEADERS_AT_ONCE, ScheduleGenerator.SESSIONS_CLOSED));
    }
    return excluded;
  }

  @Override
  public DraftEnvironment environment(DraftEnvironment base, DraftEnvironment varied) {
    return base;
  }

  /**
   * The draft without the promises that no agent can keep if a snapshot is restored while one node
   * has been down or cut off from the store, and the others fail before it has asked them. That
   * node sees only an outage.
   */
  static DraftScenario excusedIfUnnoticed(DraftScenario draft) {
    List<DraftStep> steps = draft.steps();
    boolean mayBeUnnoticed =
        steps.stream().anyMatch(step -> step.verb().equals(SNAPSHOT))
            && steps.stream().filter(step -> stopsNode(step) || cutsStore(step)).count()
                >= draft.environment().plan().nodes().size();
    if (!mayBeUnnoticed) {
      return draft;
    }
    var promises = new LinkedHashMap<>(draft.promises());
    ScheduleGenerator.ABOUT_LOST_WRITES.forEach(promises::remove);
    promises.remove(ScheduleGenerator.LEADERS_AT_ONCE);
    return draft.withPromises(promises);
  }

  private static boolean cutsStore(DraftStep step) {
    return step.verb().equals("cut")
        && step.meaning() instanceof Map<?, ?> link
        && link.containsValue("every-dcs-member");
  }

  private static boolean stopsNode(DraftStep step) {
    return List.of("power-off", "kill").contains(step.verb()) && step.meaning() instanceof String;
  }
}
