package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * A kind of random schedule that deletes the keys of a running cluster from the store. If nothing
 * else fails, the leader stays and writes them again.
 *
 * @param excusesLoss whether writes may be lost if something else fails
 */
record KeysDeleted(boolean excusesLoss) implements ScheduleKind {
  private static final String DELETE = "delete-keys";
  private static final String WAIT = "wait";

  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    List<DraftStep> steps = new ArrayList<>();
    int deletions = randomSteps.between(1, 2);
    for (int i = 0; i < deletions; i++) {
      String keys =
          randomSteps.pick(
              "all", "leader", "members", "config", "initialize", "history", "status", "sync");
      steps.add(new DraftStep(randomSteps.after(), DELETE, keys, Optional.empty()));
    }
    if (randomSteps.random().nextBoolean()) {
      steps.add(
          randomSteps
              .pick(FaultKind.swarm(randomSteps))
              .generate(randomSteps)
              .after(randomSteps.soon()));
    }
    steps.add(randomSteps.finalWait());
    return steps;
  }

  private static boolean nothingElseFails(List<DraftStep> steps) {
    return steps.stream().allMatch(step -> List.of(DELETE, WAIT).contains(step.verb()));
  }

  @Override
  public SequencedMap<String, Object> promises(List<DraftStep> steps) {
    return nothingElseFails(steps)
        ? group("leader-changes", group("at-most", 0), "writes-out", group("at-most", "1s"))
        : group();
  }

  /** A leader accepts writes until it notices that its key was deleted. */
  @Override
  public List<String> excludedPromises(List<DraftStep> steps) {
    return nothingElseFails(steps) || !excusesLoss
        ? List.of(ScheduleGenerator.MISROUTED)
        : List.of(
            ScheduleGenerator.MISROUTED,
            ScheduleGenerator.LOST,
            ScheduleGenerator.LINEARIZABLE,
            ScheduleGenerator.TIMELINES_LOST);
  }

  @Override
  public DraftEnvironment environment(DraftEnvironment base, DraftEnvironment varied) {
    return base;
  }
}
