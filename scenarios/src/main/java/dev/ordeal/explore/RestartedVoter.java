package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;
import static dev.ordeal.explore.SuspectedLeader.cut;
import static dev.ordeal.explore.SuspectedLeader.lasting;

import java.time.Duration;
import java.util.List;

/**
 * A kind of random schedule that restarts a voter during the ballot of a fast failover. One standby
 * votes late. Meanwhile the server of another restarts, and its agent then misses the end of the
 * ballot, while the old leader becomes reachable again.
 */
final class RestartedVoter implements ScheduleKind {
  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    Object names = group("old", "leader", "voter", "any-replica", "late", "any-replica");
    Duration afterRestart = Duration.ofMillis(randomSteps.between(100, 800));
    return List.of(
        DraftStep.once(Duration.ZERO, "remember", names).asEssential(),
        lasting(Duration.ZERO, "pause", group("replay", "$late"), randomSteps, 2000, 3500),
        lasting(
            Duration.ZERO,
            "cut",
            cut("$old", SuspectedLeader.STORE, randomSteps, "dcs"),
            randomSteps,
            6000,
            12_000),
        lasting(
            Duration.ZERO,
            "cut",
            cut("$old", "every-node", randomSteps, "postgresql"),
            randomSteps,
            2000,
            5000),
        DraftStep.once(
            Duration.ofMillis(randomSteps.between(600, 1500)), "kill", group("server", "$voter")),
        randomSteps.random().nextBoolean()
            ? lasting(
                afterRestart,
                randomSteps.pick("kill", "pause"),
                group("agent", "$voter"),
                randomSteps,
                1000,
                8000)
            : lasting(
                afterRestart,
                "cut",
                cut("$voter", SuspectedLeader.STORE, randomSteps, "dcs"),
                randomSteps,
                1000,
                8000),
        randomSteps.finalWait());
  }
}
