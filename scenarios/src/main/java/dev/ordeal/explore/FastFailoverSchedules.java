package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import java.util.random.RandomGenerator;

/**
 * Chooses the random schedules for an environment with fast failover. None limits the time of a
 * failover.
 */
final class FastFailoverSchedules {
  private static final int KIND_CASES = 20;

  private FastFailoverSchedules() {}

  /** A lease that outlasts a ballot by far, but keeps runs short; sometimes synchronous mode. */
  static DraftEnvironment environment(DraftEnvironment base, RandomSteps randomSteps) {
    DraftEnvironment shorter =
        base.with("agent", group("ttl", "10s", "loop-wait", "2s", "retry-timeout", "3s"));
    return randomSteps.between(1, 4) == 1
        ? shorter.with("replication", group("mode", "synchronous"))
        : shorter;
  }

  static ScheduleKind kind(RandomGenerator random, boolean excuses) {
    return switch (random.nextInt(KIND_CASES)) {
      case 0, 1 -> new RandomFaults();
      case 2 -> new FaultsDuringOperations();
      case 3 -> new SuccessiveLeaderFailures();
      case 4 -> new Reconfigurations();
      case 5 ->
          random.nextBoolean()
              ? new OperatorDecides(random.nextBoolean(), excuses)
              : new KeysWritten(excuses);
      case 6, 7 -> new DisturbedAgents(new SuspectedLeader(false));
      case 8, 9, 10, 11 -> new SuspectedLeader(true);
      case 12 -> new RestartedVoter();
      case 13, 14 -> new LateTakeover();
      default -> new SuspectedLeader(false);
    };
  }

  /** Only kinds that run in containers and leave the environment as it is, as a soak needs. */
  static ScheduleKind aimedAtBallot(RandomGenerator random) {
    return random.nextInt(5) == 0 ? new LateTakeover() : new SuspectedLeader(random.nextBoolean());
  }
}
