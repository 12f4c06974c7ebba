package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.Replication;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * A kind of random schedule in which a standby cannot finish a promotion, since its replay is
 * frozen or its archive hangs; then it is chosen as the leader, or may be. Another node must take
 * over long before the fault ends.
 *
 * @param plan the environment of the schedule
 * @param byArchive whether the archive hangs
 */
record HangingPromotion(EnvironmentPlan plan, boolean byArchive) implements ScheduleKind {
  private static final Optional<Duration> LONG = Optional.of(Duration.ofSeconds(50));
  private static final String LONGEST_OUTAGE = "35s";

  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    DraftStep hang =
        byArchive
            ? new DraftStep(
                Duration.ZERO, "cut-archive", group("node", "any-replica", "by", "stall"), LONG)
            : new DraftStep(Duration.ZERO, "pause", group("replay", "any-replica"), LONG);
    DraftStep change =
        randomSteps.random().nextBoolean()
            ? FaultKind.SWITCHOVER.generate(randomSteps)
            : new DraftStep(
                randomSteps.after(), randomSteps.pick("power-off", "kill"), "leader", LONG);
    return List.of(hang, change, DraftStep.waiting(40));
  }

  /** With synchronous replication the hanging standby may be the only one with every commit. */
  @Override
  public SequencedMap<String, Object> promises(List<DraftStep> steps) {
    return plan.replication().mode() == Replication.Mode.ASYNCHRONOUS
        ? group("writes-out", group("at-most", LONGEST_OUTAGE))
        : group();
  }

  @Override
  public DraftEnvironment environment(DraftEnvironment base, DraftEnvironment varied) {
    return byArchive ? base.with("archive", "on") : base;
  }
}
