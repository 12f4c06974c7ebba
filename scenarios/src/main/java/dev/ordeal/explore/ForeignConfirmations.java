package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A kind of random schedule in which programs that are no members receive WAL, some under the names
 * of members. Then the leader loses standbys and fails, so that a write is lost if only such a
 * program has confirmed it.
 */
final class ForeignConfirmations implements ScheduleKind {
  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    List<DraftStep> steps = new ArrayList<>();
    for (int i = randomSteps.between(1, 3); i > 0; i--) {
      steps.add(
          receiver(
              randomSteps.pick("leader", "every-node"),
              randomSteps.pick("physical", "logical"),
              randomSteps));
    }
    if (randomSteps.between(1, 3) == 1) {
      steps.add(FaultKind.SWITCHOVER.generate(randomSteps));
    }
    steps.add(
        ElectionSteps.replicationCut(
            randomSteps.after(),
            randomSteps.pick("every-node", ElectionSteps.standby(randomSteps)),
            randomSteps));
    steps.addAll(ElectionSteps.failure(randomSteps.after(), "leader", randomSteps));
    steps.add(ElectionSteps.calm(randomSteps));
    return steps;
  }

  /** It streams from {@code node} until the end of the schedule. */
  static DraftStep receiver(String node, String kind, RandomSteps randomSteps) {
    String name =
        randomSteps.between(1, 4) == 1
            ? "backup"
            : randomSteps.pick(randomSteps.plan().nodes()).value();
    return DraftStep.once(
        Duration.ZERO, "foreign-receiver", group("node", node, "name", name, "kind", kind));
  }
}
