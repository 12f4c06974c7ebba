package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A kind of random schedule in which standbys replay late, so that they have acknowledged commits
 * which they have not applied. Then either any faults follow, or the leader fails while one standby
 * is cut off and another restarts.
 */
final class ReplayLag implements ScheduleKind {
  private static final String SETTING = "postgresql.recovery_conf.recovery_min_apply_delay";
  private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(60);
  private static final int LONGEST_LAG_MILLIS = 15_000;

  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    List<DraftStep> steps = new ArrayList<>();
    steps.add(
        new DraftStep(
            Duration.ZERO,
            "reconfigure",
            group(SETTING, randomSteps.between(200, LONGEST_LAG_MILLIS) + "ms"),
            Optional.empty()));
    steps.addAll(
        randomSteps.random().nextBoolean()
            ? new RandomFaults().steps(randomSteps)
            : restartAroundElection(randomSteps));
    // A standby counts as streaming again only without lag, and the change needs a running cluster.
    steps.add(new DraftStep(Duration.ZERO, "heal", "everything", Optional.empty()));
    steps.add(
        new DraftStep(
            Duration.ZERO,
            DraftStep.AWAIT,
            group("writes", "flowing"),
            Optional.of(RECOVERY_LIMIT)));
    steps.add(DraftStep.once(Duration.ZERO, "reconfigure", group(SETTING, 0)).asEssential());
    steps.add(DraftStep.waiting(2));
    return steps;
  }

  private static List<DraftStep> restartAroundElection(RandomSteps randomSteps) {
    Object cut =
        group(
            "between",
            "any-replica",
            "and",
            "every-node",
            "services",
            "postgresql",
            "by",
            randomSteps.manner());
    return List.of(
        new DraftStep(randomSteps.after(), "cut", cut, Optional.of(downtime(randomSteps))),
        new DraftStep(
            randomSteps.after(),
            randomSteps.pick("power-off", "kill"),
            "leader",
            Optional.of(downtime(randomSteps))),
        new DraftStep(
            randomSteps.soon(), "kill", group("server", "another-replica"), Optional.empty()),
        DraftStep.waiting(randomSteps.between(10, 20)));
  }

  private static Duration downtime(RandomSteps randomSteps) {
    return Duration.ofMillis(randomSteps.between(10_000, 30_000));
  }

  /** An archive sets {@code recovery_conf} in the nodes' files, which hides the dynamic one. */
  @Override
  public DraftEnvironment environment(DraftEnvironment base, DraftEnvironment varied) {
    return varied.without("archive");
  }
}
