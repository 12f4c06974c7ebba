package dev.ordeal.explore;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A kind of random schedule with faults during operations: a leader that is switching over or
 * restarting is in a state that faults at other times never hit.
 */
final class FaultsDuringOperations implements ScheduleKind {
  private static final int MOST_OPERATIONS = 3;
  private static final int MOST_FAULTS = 2;
  private static final int LONGEST_EXTRA_MILLIS = 10_000;

  /** The switchover has twice the weight, since it has the most steps. */
  private static final List<FaultKind> OPERATIONS =
      List.of(
          FaultKind.SWITCHOVER,
          FaultKind.SWITCHOVER,
          FaultKind.RESTART_SERVER,
          FaultKind.REINITIALIZE);

  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    List<FaultKind> kinds = FaultKind.swarm(randomSteps);
    List<DraftStep> steps = new ArrayList<>();
    int operations = randomSteps.between(1, MOST_OPERATIONS);
    for (int i = 0; i < operations; i++) {
      steps.add(randomSteps.pick(OPERATIONS).generate(randomSteps));
      int faults = randomSteps.between(1, MOST_FAULTS);
      for (int j = 0; j < faults; j++) {
        DraftStep fault = randomSteps.pick(kinds).generate(randomSteps).after(randomSteps.soon());
        steps.add(
            fault.lasts().isPresent() && randomSteps.random().nextBoolean()
                ? fault.lasting(longerThanALease(randomSteps))
                : fault);
      }
    }
    steps.add(randomSteps.finalWait());
    return steps;
  }

  /** After a shorter fault the operation would just continue. */
  private static Duration longerThanALease(RandomSteps randomSteps) {
    return randomSteps
        .plan()
        .agent()
        .timeToLive()
        .plusMillis(randomSteps.between(0, LONGEST_EXTRA_MILLIS));
  }
}
