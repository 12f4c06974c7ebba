package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;
import static dev.ordeal.explore.SuspectedLeader.lasting;

import java.time.Duration;
import java.util.List;

/**
 * A kind of random schedule in which the leader loses its standbys and goes on without them, while
 * they vote. All requests to the store are slow, so that its change of the key {@code sync} may
 * cross their takeover.
 */
final class LateTakeover implements ScheduleKind {
  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    Object slowLeader = slow("leader", randomSteps.between(200, 500));
    Object slowStandbys = slow("every-replica", randomSteps.between(80, 250));
    Object cut =
        group("between", "leader", "and", "every-node", "services", "postgresql", "by", "refusal");
    return List.of(
        lasting(Duration.ZERO, "slow", slowLeader, randomSteps, 8000, 12_000),
        lasting(Duration.ZERO, "slow", slowStandbys, randomSteps, 8000, 12_000),
        lasting(
            Duration.ofMillis(randomSteps.between(1000, 4000)),
            "cut",
            cut,
            randomSteps,
            3000,
            6000),
        randomSteps.finalWait());
  }

  /** In synchronous mode the leader changes the key and its server in one cycle. */
  @Override
  public DraftEnvironment environment(DraftEnvironment base, DraftEnvironment varied) {
    return base.with("replication", group("mode", "synchronous"));
  }

  private static Object slow(String nodes, int millis) {
    return group(
        "between",
        nodes,
        "and",
        SuspectedLeader.STORE,
        "latency",
        millis + "ms",
        "jitter",
        millis / 4 + "ms");
  }
}
