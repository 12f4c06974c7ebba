package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The cluster becomes the standby of a primary that it cannot reach, suffers faults, and is
 * promoted again.
 */
final class DemotedCluster implements ScheduleKind {
  private static final String SETTING = "standby_cluster";
  private static final int MOST_FAULTS = 2;

  /** Until the leader's agent runs again, to which the last change is sent. */
  private static final int RECOVERY_SECONDS = 25;

  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    List<FaultKind> kinds = FaultKind.swarm(randomSteps);
    List<DraftStep> steps = new ArrayList<>();
    Object nowhere = group(SETTING + ".host", "proxy", SETTING + ".port", 5432);
    steps.add(new DraftStep(Duration.ZERO, "reconfigure", nowhere, Optional.empty()));
    for (int i = randomSteps.between(0, MOST_FAULTS); i > 0; i--) {
      steps.add(randomSteps.pick(kinds).generate(randomSteps));
    }
    steps.add(randomSteps.finalWait());
    steps.add(new DraftStep(Duration.ZERO, "heal", "everything", Optional.empty()));
    steps.add(
        new DraftStep(
            Duration.ofSeconds(RECOVERY_SECONDS),
            "reconfigure",
            group(SETTING, Optional.empty()),
            Optional.empty()));
    steps.add(DraftStep.waiting(2));
    return steps;
  }

  /** A standby cluster ignores synchronous mode, so a failover in it may lose the last writes. */
  @Override
  public List<String> excludedPromises(List<DraftStep> steps) {
    return List.of(
        ScheduleGenerator.LOST, ScheduleGenerator.LINEARIZABLE, ScheduleGenerator.TIMELINES_LOST);
  }
}
