package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A kind of random schedule in which the leader is alive, but falls silent for its standbys and is
 * slow to reach the store, or cannot. Further faults hit the voters during the ballot, and the
 * silence may end before it does.
 *
 * @param lateReplay whether replay lags, so that WAL receivers stop late
 */
record SuspectedLeader(boolean lateReplay) implements ScheduleKind {
  static final String STORE = "every-dcs-member";
  private static final int MOST_FAULTS = 3;

  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    List<DraftStep> steps = new ArrayList<>();
    steps.add(
        DraftStep.once(Duration.ZERO, "remember", group("old", "leader", "voter", "any-replica"))
            .asEssential());
    if (lateReplay) {
      steps.add(
          lasting(Duration.ZERO, "pause", group("replay", "any-replica"), randomSteps, 500, 5000));
    }
    if (randomSteps.between(1, 3) == 1) {
      Object cut = cut("$old", "$voter", randomSteps, "postgresql");
      steps.add(lasting(Duration.ZERO, "cut", cut, randomSteps, 500, 5000));
    }
    steps.add(hideFromStore(randomSteps));
    steps.add(silence(randomSteps));
    List<FaultKind> kinds = FaultKind.withoutConflicts(randomSteps.faultKinds(), false);
    for (int i = randomSteps.between(0, MOST_FAULTS); i > 0; i--) {
      DraftStep fault =
          randomSteps.random().nextBoolean()
              ? onVoter(randomSteps)
              : randomSteps.pick(kinds).generate(randomSteps);
      steps.add(fault.after(Duration.ofMillis(randomSteps.between(0, 900))));
    }
    steps.add(randomSteps.finalWait());
    return steps;
  }

  private static DraftStep hideFromStore(RandomSteps randomSteps) {
    Duration after = Duration.ofMillis(randomSteps.between(0, 1000));
    return switch (randomSteps.between(1, 4)) {
      case 1 -> lasting(after, "pause", group("agent", "$old"), randomSteps, 500, 9000);
      case 2 -> {
        int latency = randomSteps.between(30, 400);
        Object slow =
            group(
                "between",
                "every-node",
                "and",
                STORE,
                "latency",
                latency + "ms",
                "jitter",
                latency + "ms");
        yield lasting(after, "slow", slow, randomSteps, 3000, 9000);
      }
      default ->
          lasting(after, "cut", cut("$old", STORE, randomSteps, "dcs"), randomSteps, 500, 12_000);
    };
  }

  private static DraftStep silence(RandomSteps randomSteps) {
    Duration after = Duration.ofMillis(randomSteps.between(0, 300));
    int longest = randomSteps.pick(List.of(1200, 6000));
    return randomSteps.between(1, 4) == 1
        ? lasting(after, "pause", group("server", "$old"), randomSteps, 300, longest)
        : lasting(
            after,
            "cut",
            cut("$old", "every-node", randomSteps, "postgresql"),
            randomSteps,
            300,
            longest);
  }

  private static DraftStep onVoter(RandomSteps randomSteps) {
    return switch (randomSteps.between(1, 5)) {
      case 1, 2 -> DraftStep.once(Duration.ZERO, "kill", group("server", "$voter"));
      case 3 ->
          lasting(
              Duration.ZERO,
              randomSteps.pick("kill", "pause"),
              group("agent", "$voter"),
              randomSteps,
              200,
              5000);
      case 4 ->
          lasting(
              Duration.ZERO,
              "cut",
              cut("$voter", STORE, randomSteps, "dcs"),
              randomSteps,
              200,
              5000);
      default -> lasting(Duration.ZERO, "power-off", "$voter", randomSteps, 200, 2000);
    };
  }

  static Object cut(String one, String other, RandomSteps randomSteps, String service) {
    return group("between", one, "and", other, "services", service, "by", randomSteps.manner());
  }

  static DraftStep lasting(
      Duration after,
      String verb,
      Object meaning,
      RandomSteps randomSteps,
      int leastMillis,
      int mostMillis) {
    return new DraftStep(
        after,
        verb,
        meaning,
        Optional.of(Duration.ofMillis(randomSteps.between(leastMillis, mostMillis))));
  }
}
