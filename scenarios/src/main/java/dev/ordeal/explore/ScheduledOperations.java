package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import dev.ordeal.yaml.Quantity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A kind of random schedule in which switchovers and restarts are scheduled between faults. They
 * become due, become stale while the agents cannot act, or lie far ahead.
 */
final class ScheduledOperations implements ScheduleKind {
  static final Duration FAR_AHEAD = Duration.ofDays(1);
  private static final int LATEST_MILLIS = 12_000;

  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    List<FaultKind> kinds = FaultKind.withoutConflicts(randomSteps.faultKinds(), false);
    List<DraftStep> steps = new ArrayList<>();
    for (int i = randomSteps.between(1, 2); i > 0; i--) {
      steps.add(
          operation(randomSteps.between(1, 3) == 1 ? FAR_AHEAD : soon(randomSteps), randomSteps));
      if (randomSteps.random().nextBoolean()) {
        steps.add(randomSteps.pick(kinds).generate(randomSteps));
      }
    }
    if (randomSteps.random().nextBoolean()) {
      steps.addAll(ElectionSteps.failure(randomSteps.after(), "leader", randomSteps));
    }
    steps.add(ElectionSteps.calm(randomSteps));
    return steps;
  }

  /** A time that passes before the schedule ends. */
  static Duration soon(RandomSteps randomSteps) {
    return Duration.ofMillis(randomSteps.between(1000, LATEST_MILLIS));
  }

  /** Schedules a random operation. */
  static DraftStep operation(Duration in, RandomSteps randomSteps) {
    return switch (randomSteps.between(1, 4)) {
      case 1 -> step("restart-server", randomSteps.node(), in);
      case 2 -> step("switchover", group(), in);
      default -> step("switchover", group("to", "any-replica"), in);
    };
  }

  static DraftStep step(String operation, Object meaning, Duration in) {
    return DraftStep.once(
            Duration.ZERO, "schedule", group(operation, meaning, "in", Quantity.text(in)))
        .inBackground();
  }
}
