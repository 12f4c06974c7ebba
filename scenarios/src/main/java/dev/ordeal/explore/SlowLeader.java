package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A kind of random schedule in which the leader's server hangs in the middle of its work: a start
 * after a crash, a restart, or the checkpoint and shutdown of a switchover.
 */
final class SlowLeader implements ScheduleKind {
  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    DraftStep work =
        switch (randomSteps.between(1, 3)) {
          case 1 ->
              new DraftStep(Duration.ZERO, "kill", group("server", "leader"), Optional.empty());
          case 2 -> new DraftStep(Duration.ZERO, "restart-server", "leader", Optional.empty());
          default -> FaultKind.SWITCHOVER_TO_ANY.generate(randomSteps);
        };
    var hang =
        new DraftStep(
            Duration.ofMillis(randomSteps.between(0, 400)),
            "pause",
            group(randomSteps.pick("server", "postmaster"), "first-leader"),
            Optional.of(Duration.ofSeconds(randomSteps.between(4, 20))));
    return List.of(
        work,
        hang,
        randomSteps.pick(FaultKind.swarm(randomSteps)).generate(randomSteps),
        randomSteps.finalWait());
  }
}
