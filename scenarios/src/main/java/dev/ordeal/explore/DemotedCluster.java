package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * A kind of random schedule in which the cluster becomes the standby of a primary that it cannot
 * reach, suffers faults, and is promoted again.
 *
 * @param onlyReplication whether the only fault cuts replication, from before the demotion
 */
record DemotedCluster(boolean onlyReplication) implements ScheduleKind {
  private static final String SETTING = "standby_cluster";
  private static final int MOST_FAULTS = 2;

  /** Until the leader's agent runs again, to which the last change is sent. */
  private static final Duration RECOVERY = Duration.ofSeconds(25);

  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    List<FaultKind> kinds = FaultKind.swarm(randomSteps);
    List<DraftStep> steps = new ArrayList<>();
    if (onlyReplication) {
      steps.add(FaultKind.CUT_REPLICATION.generate(randomSteps));
    }
    Object nowhere = group(SETTING + ".host", "proxy", SETTING + ".port", 5432);
    steps.add(DraftStep.once(randomSteps.after(), "reconfigure", nowhere));
    for (int i = onlyReplication ? 0 : randomSteps.between(0, MOST_FAULTS); i > 0; i--) {
      steps.add(randomSteps.pick(kinds).generate(randomSteps));
    }
    steps.add(randomSteps.finalWait());
    steps.add(DraftStep.once(Duration.ZERO, "heal", "everything"));
    steps.add(
        DraftStep.once(RECOVERY, "reconfigure", group(SETTING, Optional.empty())).asEssential());
    steps.add(DraftStep.waiting(2));
    return steps;
  }

  @Override
  public SequencedMap<String, Object> promises(List<DraftStep> steps) {
    return onlyReplication ? group("leader-changes", group("at-most", 0)) : group();
  }

  /** A standby cluster ignores synchronous mode, so a failover in it may lose the last writes. */
  @Override
  public List<String> excludedPromises(List<DraftStep> steps) {
    return onlyReplication ? List.of() : ScheduleGenerator.ABOUT_LOST_WRITES;
  }
}
