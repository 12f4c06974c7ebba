package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A kind of random schedule in which a node is cut off from replication while the leader changes.
 * It returns with WAL that the new leader lacks, or needs WAL that the new leader, a recent copy,
 * never had.
 *
 * @param ahead whether that node is the old leader
 */
record ReplicaOutOfStep(boolean ahead) implements ScheduleKind {
  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    List<DraftStep> steps = new ArrayList<>();
    Object cut =
        group(
            "between",
            ahead ? "leader" : "any-replica",
            "and",
            "every-node",
            "services",
            "postgresql",
            "by",
            randomSteps.manner());
    steps.add(new DraftStep(Duration.ZERO, "cut", cut, seconds(randomSteps, 15, 30)));
    if (!ahead) {
      steps.add(
          new DraftStep(randomSteps.after(), "reinitialize", "another-replica", Optional.empty()));
      steps.add(DraftStep.waiting(randomSteps.between(3, 8)));
    }
    steps.add(
        new DraftStep(
            randomSteps.after(),
            randomSteps.pick("power-off", "kill"),
            "leader",
            ahead ? seconds(randomSteps, 6, 12) : seconds(randomSteps, 20, 40)));
    steps.add(DraftStep.waiting(randomSteps.between(10, 30)));
    return steps;
  }

  private static Optional<Duration> seconds(RandomSteps randomSteps, int least, int most) {
    return Optional.of(Duration.ofSeconds(randomSteps.between(least, most)));
  }

  /** From an archive, an old leader learns of the new timeline without its successor. */
  @Override
  public DraftEnvironment environment(DraftEnvironment base, DraftEnvironment varied) {
    return ahead ? varied.with("archive", "on") : varied;
  }
}
