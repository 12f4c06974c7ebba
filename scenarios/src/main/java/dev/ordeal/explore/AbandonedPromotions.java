package dev.ordeal.explore;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A kind of random schedule in which promotions are refused, or the node fails around its
 * promotion, so that timelines are begun and left. The archive must still lead to the last primary.
 */
final class AbandonedPromotions implements ScheduleKind {
  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    Duration lease = randomSteps.plan().agent().timeToLive();
    List<DraftStep> steps = new ArrayList<>();
    for (int i = randomSteps.between(1, 2); i > 0; i--) {
      boolean isRefused = randomSteps.random().nextBoolean();
      if (isRefused) {
        steps.add(
            ElectionSteps.refusal(randomSteps.pick("every-node", "any-replica"), "promotions")
                .lasting(lease.plusMillis(randomSteps.between(500, 8000))));
      }
      steps.add(
          randomSteps.between(1, 3) == 1
              ? FaultKind.SWITCHOVER.generate(randomSteps).after(Duration.ZERO)
              : SuspectedLeader.lasting(
                  Duration.ZERO, "power-off", "leader", randomSteps, 8000, 25_000));
      steps.add(DraftStep.anotherLeader(lease.multipliedBy(3)));
      if (!isRefused) {
        steps.add(
            SuspectedLeader.lasting(
                randomSteps.soon(),
                randomSteps.pick("power-off", "kill"),
                "leader",
                randomSteps,
                2000,
                15_000));
      }
      steps.add(DraftStep.waiting(randomSteps.between(10, 25)));
    }
    return steps;
  }

  @Override
  public DraftEnvironment environment(DraftEnvironment base, DraftEnvironment varied) {
    return varied.with("archive", "on");
  }
}
