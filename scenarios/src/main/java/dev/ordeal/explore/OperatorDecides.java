package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A kind of random schedule in which an operator forces failovers between faults, or works in
 * maintenance mode. Either may lose writes, but in the end all nodes follow one leader.
 *
 * @param maintenance whether the cluster is in maintenance mode until the end
 * @param excusesAgents whether promises are left out even if no step forces a promotion
 */
record OperatorDecides(boolean maintenance, boolean excusesAgents) implements ScheduleKind {
  private static final int MOST_OPERATIONS = 3;

  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    List<FaultKind> kinds = FaultKind.swarm(randomSteps);
    List<DraftStep> steps = new ArrayList<>();
    if (maintenance) {
      steps.add(new DraftStep(Duration.ZERO, "maintenance", "on", Optional.empty()));
    }
    for (int i = randomSteps.between(1, MOST_OPERATIONS); i > 0; i--) {
      steps.add(randomSteps.pick(kinds).generate(randomSteps));
      steps.add(operation(randomSteps, steps));
    }
    steps.add(randomSteps.finalWait());
    return steps;
  }

  /** Two manual promotions may begin timelines that nothing can tell apart. */
  private DraftStep operation(RandomSteps randomSteps, List<DraftStep> before) {
    boolean isFirst = before.stream().noneMatch(step -> step.verb().equals("promote-server"));
    if (maintenance && isFirst && randomSteps.between(1, MOST_OPERATIONS) == 1) {
      return new DraftStep(randomSteps.after(), "promote-server", "any-replica", Optional.empty());
    }
    if (maintenance && randomSteps.random().nextBoolean()) {
      return randomSteps
          .pick(
              List.of(
                  FaultKind.SWITCHOVER,
                  FaultKind.SWITCHOVER_TO_ANY,
                  FaultKind.STOP_SERVER,
                  FaultKind.RESTART_SERVER,
                  FaultKind.REINITIALIZE))
          .generate(randomSteps);
    }
    return new DraftStep(
            randomSteps.after(), "failover", group("to", "any-replica"), Optional.empty())
        .inBackground();
  }

  /** In maintenance mode a leader continues without the store, and so without the key. */
  @Override
  public List<String> excludedPromises(List<DraftStep> steps) {
    if (!excusesAgents
        && steps.stream()
            .noneMatch(step -> List.of("failover", "promote-server").contains(step.verb()))) {
      return List.of(ScheduleGenerator.MISROUTED, ScheduleGenerator.SESSIONS_CLOSED);
    }
    List<String> excluded = new ArrayList<>(ScheduleGenerator.ABOUT_LOST_WRITES);
    if (maintenance) {
      excluded.addAll(
          List.of(
              ScheduleGenerator.LEADERS_AT_ONCE,
              ScheduleGenerator.MISROUTED,
              ScheduleGenerator.SESSIONS_CLOSED));
    }
    return excluded;
  }

  /** See {@link ManualPromotions#environment}. */
  @Override
  public DraftEnvironment environment(DraftEnvironment base, DraftEnvironment varied) {
    return maintenance ? varied.without("archive") : varied;
  }
}
