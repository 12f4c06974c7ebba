package dev.ordeal.explore;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A kind of random schedule in which a replica may fall behind; then successive leaders fail, so
 * that in the end a node with old information may have to become the leader.
 */
final class SuccessiveLeaderFailures implements ScheduleKind {
  private static final int MOST_FAILURES = 3;
  private static final Duration LEADER_CHANGE_LIMIT = Duration.ofSeconds(12);

  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    List<DraftStep> steps = new ArrayList<>();
    if (randomSteps.random().nextBoolean()) {
      FaultKind lagFault =
          randomSteps.pick(List.of(FaultKind.CUT_REPLICATION, FaultKind.THROTTLE_REPLICATION));
      steps.add(lagFault.generate(randomSteps).lasting(downtime(randomSteps)));
    }
    int failures = randomSteps.between(2, MOST_FAILURES);
    for (int i = 0; i < failures; i++) {
      if (i > 0) {
        steps.add(DraftStep.anotherLeader(LEADER_CHANGE_LIMIT));
      }
      steps.add(
          new DraftStep(
              randomSteps.after(),
              randomSteps.pick("power-off", "kill"),
              "leader",
              Optional.of(downtime(randomSteps))));
    }
    steps.add(DraftStep.waiting(randomSteps.between(5, 20)));
    return steps;
  }

  private static Duration downtime(RandomSteps randomSteps) {
    return Duration.ofMillis(randomSteps.between(5_000, 30_000));
  }
}
