package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;
import static dev.ordeal.explore.SuspectedLeader.cut;
import static dev.ordeal.explore.SuspectedLeader.lasting;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A kind of random schedule in which a checkpointer reloads nothing for a long time, as in a slow
 * checkpoint. Meanwhile standbys leave and return, or the leader changes. Then the leader loses its
 * standbys and the store.
 */
final class BusyCheckpointer implements ScheduleKind {
  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    List<DraftStep> steps = new ArrayList<>();
    steps.add(
        randomSteps.between(1, 3) == 1
            ? lasting(Duration.ZERO, "power-off", randomSteps.node(), randomSteps, 2000, 10_000)
            : cutLeader(Duration.ZERO, "every-node", "postgresql", randomSteps, 1000, 6000));
    Object checkpointer = group("checkpointer", randomSteps.node());
    steps.add(lasting(randomSteps.after(), "pause", checkpointer, randomSteps, 5000, 30_000));
    Duration later = Duration.ofMillis(randomSteps.between(1000, 12_000));
    steps.add(cutLeader(later, "every-node", "postgresql", randomSteps, 8000, 20_000));
    steps.add(
        cutLeader(randomSteps.soon(), SuspectedLeader.STORE, "dcs", randomSteps, 8000, 20_000));
    steps.add(randomSteps.finalWait());
    return steps;
  }

  private static DraftStep cutLeader(
      Duration after,
      String from,
      String service,
      RandomSteps randomSteps,
      int leastMillis,
      int mostMillis) {
    return lasting(
        after,
        "cut",
        cut("leader", from, randomSteps, service),
        randomSteps,
        leastMillis,
        mostMillis);
  }
}
