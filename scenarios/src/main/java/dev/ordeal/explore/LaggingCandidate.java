package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SequencedMap;

/**
 * A kind of random schedule in which an asynchronous replica falls far behind the lag limit, and
 * then the leader fails. That replica must not be elected, although it has a priority or a later
 * switchover names it.
 *
 * @param isPreferred whether the tags of one node give it a higher priority
 */
record LaggingCandidate(boolean isPreferred) implements ScheduleKind {
  /** The limit holds about 10 writes, and the leader publishes its position every 50. */
  private static final int MOST_LOST = 200;

  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    List<DraftStep> steps = new ArrayList<>();
    steps.add(
        DraftStep.once(Duration.ZERO, "remember", group("late", "any-replica")).asEssential());
    steps.add(
        ScheduledOperations.step(
            "switchover", group("to", "$late"), ScheduledOperations.FAR_AHEAD));
    steps.add(ElectionSteps.replicationCut(randomSteps.after(), "$late", randomSteps));
    steps.add(
        DraftStep.once(
            Duration.ofSeconds(randomSteps.between(8, 15)),
            randomSteps.pick("power-off", "kill"),
            "leader"));
    steps.add(ElectionSteps.calm(randomSteps));
    return steps;
  }

  @Override
  public SequencedMap<String, Object> promises(List<DraftStep> steps) {
    return group(ScheduleGenerator.LOST, group("at-most", MOST_LOST));
  }

  @Override
  public DraftEnvironment environment(DraftEnvironment base, DraftEnvironment varied) {
    DraftEnvironment limited = base.with("replication", group("maximum-lag-on-failover", "4KB"));
    return isPreferred
        ? limited.with("agent", group("tags", group("node2", group("failover_priority", 2))))
        : limited;
  }
}
