package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A kind of random schedule in which the leader fails for good while its standbys are out of step
 * or are being replaced. Its successor may fail too, and return.
 */
final class LeaderStaysAway implements ScheduleKind {
  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    List<DraftStep> steps = new ArrayList<>();
    for (int i = randomSteps.between(1, 2); i > 0; i--) {
      steps.addAll(disturbance(randomSteps));
    }
    Duration after = randomSteps.random().nextBoolean() ? randomSteps.soon() : randomSteps.after();
    steps.addAll(ElectionSteps.failure(after, "leader", randomSteps));
    if (randomSteps.between(1, 3) == 1) {
      steps.add(DraftStep.anotherLeader(randomSteps.plan().agent().timeToLive().multipliedBy(3)));
      steps.add(
          new DraftStep(
              randomSteps.soon(),
              randomSteps.pick("power-off", "kill"),
              "leader",
              Optional.of(randomSteps.duration()).filter(_ -> randomSteps.between(1, 4) > 1)));
      steps.add(DraftStep.waiting(10));
    }
    steps.add(ElectionSteps.calm(randomSteps));
    return steps;
  }

  private static List<DraftStep> disturbance(RandomSteps randomSteps) {
    Duration after = randomSteps.after();
    return switch (randomSteps.between(1, 6)) {
      case 1, 2 ->
          List.of(
              ElectionSteps.replicationCut(after, ElectionSteps.standby(randomSteps), randomSteps));
      case 3 -> List.of(ElectionSteps.replicationCut(after, "every-node", randomSteps));
      case 4 ->
          List.of(
              DraftStep.once(
                  Duration.ZERO,
                  "slow",
                  group(
                      "between",
                      "leader",
                      "and",
                      "every-node",
                      "services",
                      "postgresql",
                      "latency",
                      randomSteps.between(50, 800) + "ms")),
              DraftStep.once(after, "restart-server", ElectionSteps.standby(randomSteps)));
      case 5 -> List.of(FaultKind.SWITCHOVER.generate(randomSteps));
      default ->
          List.of(
              randomSteps
                  .pick(FaultKind.withoutConflicts(randomSteps.faultKinds(), false))
                  .generate(randomSteps));
    };
  }
}
