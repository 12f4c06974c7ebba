package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * A kind of random schedule for failsafe mode: the whole store is unavailable once or twice, mostly
 * for longer than a lease, and clients are disconnected. As long as the leader reaches all members
 * it stays leader, without an outage.
 */
final class StoreOutage implements ScheduleKind {
  private static final int MOST_FAILURES = 2;

  /** The time that a disconnected client needs to reconnect. */
  private static final String RECONNECT_LIMIT = "500ms";

  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    List<DraftStep> steps = new ArrayList<>();
    int times = randomSteps.between(1, MOST_FAILURES);
    for (int i = 0; i < times; i++) {
      Duration duration = Duration.ofMillis(randomSteps.between(3_000, 20_000));
      Object all =
          group("between", "every-node", "and", "every-dcs-member", "by", randomSteps.manner());
      steps.add(
          randomSteps.random().nextBoolean()
              ? new DraftStep(randomSteps.after(), "cut", all, Optional.of(duration))
              : new DraftStep(
                  randomSteps.after(), "kill", "every-dcs-member", Optional.of(duration)));
      if (randomSteps.random().nextBoolean()) {
        steps.add(FaultKind.RESET_CLIENTS.generate(randomSteps));
      }
      steps.add(DraftStep.waiting(duration.toSeconds() + randomSteps.between(5, 15)));
    }
    return steps;
  }

  @Override
  public SequencedMap<String, Object> promises(List<DraftStep> steps) {
    return group(
        "leader-changes", group("at-most", 0), "writes-out", group("at-most", RECONNECT_LIMIT));
  }

  @Override
  public DraftEnvironment environment(DraftEnvironment base, DraftEnvironment varied) {
    return base;
  }
}
