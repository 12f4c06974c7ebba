package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import java.util.ArrayList;
import java.util.List;
import java.util.SequencedMap;

/**
 * A kind of random schedule in which a consumer reads a permanent logical slot during a schedule of
 * another kind. Often a replica is copied anew first, so that it lacks the WAL at which the slot
 * stands.
 *
 * @param seconds the time between two reads
 */
record ConsumedSlot(ScheduleKind other, int seconds) implements ScheduleKind {
  static final String PROMISE = "changes-skipped";
  private static final String SLOT = "feed";

  /** The replicas restart once to load the slot. */
  private static final int RESTART_SECONDS = 5;

  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    List<DraftStep> steps = new ArrayList<>();
    steps.add(DraftStep.waiting(Math.max(RESTART_SECONDS, seconds)));
    if (randomSteps.random().nextBoolean()) {
      steps.add(FaultKind.REINITIALIZE.generate(randomSteps));
    }
    steps.addAll(other.steps(randomSteps));
    return steps;
  }

  @Override
  public SequencedMap<String, Object> workload() {
    return group("consumer", consumer(seconds));
  }

  /** As under {@code consumer} in a workload. */
  static Object consumer(int seconds) {
    return group("slot", SLOT, "interval", seconds + "s");
  }

  @Override
  public DraftEnvironment environment(DraftEnvironment base, DraftEnvironment varied) {
    // A permanent slot needs `use_slots`, which a variation of this key may turn off.
    return withSlot(varied.withSetting("postgresql", group("use_slots", true)));
  }

  static DraftEnvironment withSlot(DraftEnvironment environment) {
    Object slot = group("type", "logical", "database", "ordeal", "plugin", "test_decoding");
    return environment
        .withSetting("slots", group(SLOT, slot))
        .with("postgresql", group("parameters", group("wal_level", "logical")));
  }
}
