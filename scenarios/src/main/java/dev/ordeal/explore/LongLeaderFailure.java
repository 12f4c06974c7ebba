package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.Replication;
import dev.ordeal.yaml.Quantity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * A kind of random schedule in which the store is unreachable for a while, or the leader changes;
 * later the leader fails for a long time, so that another node must take over.
 *
 * @param plan the environment of the schedule
 * @param excusesNewLeader whether a leader need not be replaced before it has a synchronous standby
 */
record LongLeaderFailure(EnvironmentPlan plan, boolean excusesNewLeader) implements ScheduleKind {
  private static final Duration DOWNTIME = Duration.ofSeconds(60);
  private static final String LONGEST_OUTAGE = "30s";

  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    List<DraftStep> steps = new ArrayList<>();
    switch (randomSteps.between(0, 3)) {
      case 0 -> steps.add(cutFromStore(randomSteps, "leader"));
      case 1 -> steps.add(cutFromStore(randomSteps, "every-node"));
      case 2 -> steps.add(FaultKind.SWITCHOVER.generate(randomSteps));
      default -> {}
    }
    steps.add(
        new DraftStep(
            Duration.ofMillis(randomSteps.between(10_000, 25_000)),
            randomSteps.pick("power-off", "kill"),
            "leader",
            Optional.of(DOWNTIME)));
    steps.add(DraftStep.waiting(50));
    return steps;
  }

  private static DraftStep cutFromStore(RandomSteps randomSteps, String from) {
    return new DraftStep(
        randomSteps.after(),
        "cut",
        group("between", from, "and", "every-dcs-member", "by", randomSteps.manner()),
        Optional.of(Duration.ofMillis(randomSteps.between(500, 9_000))));
  }

  @Override
  public SequencedMap<String, Object> promises(List<DraftStep> steps) {
    SequencedMap<String, Object> bound = group("at-most", LONGEST_OUTAGE);
    if (excusesNewLeader && plan.replication().mode() != Replication.Mode.ASYNCHRONOUS) {
      bound.put("after-leading", Quantity.text(untilSynchronous()));
    }
    return group("writes-out", bound);
  }

  /**
   * How long a new leader may be without a synchronous standby. A standby connects within one loop
   * wait, and the leader's next cycle names it in {@code sync}. If the leader fails before that, no
   * other node may take over.
   */
  private Duration untilSynchronous() {
    return plan.agent().loopWait().multipliedBy(2);
  }

  @Override
  public DraftEnvironment environment(DraftEnvironment base, DraftEnvironment varied) {
    return base;
  }
}
