package dev.ordeal.explore;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A kind of random schedule that promotes a replica without the agents, in maintenance mode or
 * during another fault. Then two nodes commit writes whatever the agents do, but acknowledged
 * writes are kept, and in the end all nodes follow one leader.
 */
final class ManualPromotions implements ScheduleKind {
  private static final String MAINTENANCE = "maintenance";

  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    List<FaultKind> kinds = FaultKind.swarm(randomSteps);
    List<DraftStep> steps = new ArrayList<>();
    boolean maintenance = randomSteps.random().nextBoolean();
    if (maintenance) {
      steps.add(maintenance(randomSteps.after(), "on"));
    } else if (randomSteps.random().nextBoolean()) {
      steps.add(randomSteps.pick(kinds).generate(randomSteps));
    }
    steps.add(
        new DraftStep(randomSteps.after(), "promote-server", "any-replica", Optional.empty()));
    if (maintenance) {
      steps.add(maintenance(randomSteps.duration(), "off"));
    } else if (randomSteps.random().nextBoolean()) {
      steps.add(randomSteps.pick(kinds).generate(randomSteps));
    }
    steps.add(randomSteps.finalWait());
    return steps;
  }

  private static DraftStep maintenance(Duration after, String state) {
    return new DraftStep(after, MAINTENANCE, state, Optional.empty());
  }

  /**
   * In maintenance mode a leader continues without the store, and so without the key; and a
   * manually promoted server takes a free key even if it lacks writes.
   */
  @Override
  public List<String> excludedPromises(List<DraftStep> steps) {
    return steps.getFirst().verb().equals(MAINTENANCE)
        ? List.of(
            ScheduleGenerator.LEADERS_AT_ONCE,
            ScheduleGenerator.MISROUTED,
            ScheduleGenerator.LOST,
            ScheduleGenerator.LINEARIZABLE)
        : List.of(ScheduleGenerator.LEADERS_AT_ONCE);
  }

  /** The history file of such a promotion would keep standbys from starting, under any agent. */
  @Override
  public DraftEnvironment environment(DraftEnvironment base, DraftEnvironment varied) {
    return varied.without("archive");
  }
}
