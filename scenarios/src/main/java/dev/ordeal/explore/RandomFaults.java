package dev.ordeal.explore;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The basic kind of random schedule: up to eight faults at random times, with only the promises
 * that hold for every schedule.
 */
final class RandomFaults implements ScheduleKind {
  private static final int MOST_STEPS = 8;
  private static final int ONE_IN = 6;
  private static final Duration LEADER_CHANGE_LIMIT = Duration.ofSeconds(12);

  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    List<FaultKind> kinds = FaultKind.swarm(randomSteps);
    int count = randomSteps.between(1, MOST_STEPS);
    List<DraftStep> steps = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      if (i > 0 && randomSteps.between(1, ONE_IN) == 1) {
        // Starts the next step right after a change of leader, which random times rarely hit.
        steps.add(DraftStep.anotherLeader(LEADER_CHANGE_LIMIT));
      }
      steps.add(randomSteps.pick(kinds).generate(randomSteps));
    }
    // The end of the schedule heals all faults, so the last one needs time to have an effect.
    steps.add(DraftStep.waiting(randomSteps.between(1, 15)));
    return steps;
  }
}
