package dev.ordeal.explore;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A kind of random schedule in which maintenance mode begins and ends while nodes are cut off or
 * down, so that some agents miss it. Nobody promotes a server, so there is one primary at most, and
 * no synchronous write is lost.
 */
final class MaintenanceInPartitions implements ScheduleKind {
  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    List<DraftStep> steps = new ArrayList<>();
    if (randomSteps.random().nextBoolean()) {
      steps.add(
          ScheduledOperations.operation(
              randomSteps.random().nextBoolean()
                  ? ScheduledOperations.FAR_AHEAD
                  : ScheduledOperations.soon(randomSteps),
              randomSteps));
    }
    int on = steps.size();
    steps.add(maintenance(randomSteps.after(), "on"));
    steps.add(randomSteps.between(1, 4) == 1 ? on : on + 1, partition(randomSteps));
    if (randomSteps.between(1, 3) == 1) {
      steps.add(
          randomSteps
              .pick(FaultKind.withoutConflicts(randomSteps.faultKinds(), false))
              .generate(randomSteps));
    }
    if (randomSteps.between(1, 4) > 1) {
      steps.add(maintenance(randomSteps.duration(), "off"));
    }
    steps.add(ElectionSteps.calm(randomSteps));
    return steps;
  }

  private static DraftStep partition(RandomSteps randomSteps) {
    String node = randomSteps.node();
    Duration after = randomSteps.after();
    DraftStep fault =
        switch (randomSteps.between(1, 5)) {
          case 1 ->
              DraftStep.once(
                  after,
                  "cut",
                  SuspectedLeader.cut(node, SuspectedLeader.STORE, randomSteps, "dcs"));
          case 2 -> DraftStep.once(after, "power-off", node);
          default -> ElectionSteps.isolation(after, node);
        };
    return randomSteps.between(1, 3) == 1 ? fault.lasting(randomSteps.duration()) : fault;
  }

  private static DraftStep maintenance(Duration after, String state) {
    return DraftStep.once(after, "maintenance", state);
  }

  /** In maintenance mode a leader continues without the store, and so without the key. */
  @Override
  public List<String> excludedPromises(List<DraftStep> steps) {
    return List.of(ScheduleGenerator.MISROUTED, ScheduleGenerator.SESSIONS_CLOSED);
  }
}
