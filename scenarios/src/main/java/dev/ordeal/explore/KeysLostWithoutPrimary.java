package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A kind of random schedule in which the store loses keys while no primary runs. The synchronous
 * standbys or the leader change. Then the leader and perhaps others go down, agents restart, and
 * keys are deleted, made invalid or restored to their state before the change.
 */
final class KeysLostWithoutPrimary implements ScheduleKind {
  private static final String SNAPSHOT = "store-snapshot";

  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    boolean restores = randomSteps.between(1, 3) == 1;
    List<DraftStep> steps = new ArrayList<>();
    if (restores) {
      steps.add(DraftStep.once(Duration.ZERO, SNAPSHOT, "take"));
    }
    if (randomSteps.between(1, 3) == 1) {
      steps.add(FaultKind.SWITCHOVER.generate(randomSteps));
      steps.add(DraftStep.waiting(randomSteps.between(3, 6)));
    }
    steps.add(
        DraftStep.once(Duration.ZERO, "remember", group("late", ElectionSteps.standby(randomSteps)))
            .asEssential());
    steps.add(ElectionSteps.replicationCut(randomSteps.after(), "$late", randomSteps));
    steps.add(DraftStep.waiting(randomSteps.between(2, 10)));
    if (randomSteps.random().nextBoolean()) {
      steps.add(down(randomSteps.pick("any-replica", "another-replica"), randomSteps));
    }
    steps.add(down("leader", randomSteps));
    List<DraftStep> changes = new ArrayList<>();
    changes.add(
        restores ? DraftStep.once(randomSteps.soon(), SNAPSHOT, "restore") : loss(randomSteps));
    if (randomSteps.random().nextBoolean()) {
      Object agents = group("agent", randomSteps.pick("every-node", "$late"));
      changes.add(
          randomSteps.between(0, 1),
          SuspectedLeader.lasting(randomSteps.soon(), "kill", agents, randomSteps, 200, 4000));
    }
    steps.addAll(changes);
    steps.add(ElectionSteps.calm(randomSteps));
    return steps;
  }

  private static DraftStep down(String node, RandomSteps randomSteps) {
    DraftStep fault = DraftStep.once(Duration.ZERO, randomSteps.pick("power-off", "kill"), node);
    return randomSteps.between(1, 3) == 1
        ? fault.lasting(randomSteps.duration().plusSeconds(4))
        : fault;
  }

  private static DraftStep loss(RandomSteps randomSteps) {
    String key = randomSteps.pick("sync", "sync", "timeline", "history", "status");
    return switch (randomSteps.between(1, 3)) {
      case 1 -> DraftStep.once(randomSteps.soon(), "delete-keys", "all");
      case 2 -> DraftStep.once(randomSteps.soon(), "delete-keys", key);
      default ->
          DraftStep.once(randomSteps.soon(), "write-key", KeysWritten.invalid(key, randomSteps));
    };
  }

  /** A leader accepts writes until it notices that its key is gone. */
  @Override
  public List<String> excludedPromises(List<DraftStep> steps) {
    return List.of(ScheduleGenerator.MISROUTED);
  }
}
