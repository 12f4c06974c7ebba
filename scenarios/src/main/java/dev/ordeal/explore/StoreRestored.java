package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The store comes back with other contents: from a snapshot that names a former leader, or empty
 * after an outage in which the leader has stepped down.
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
}
