package dev.ordeal.explore;

import dev.ordeal.simulation.ports.TurningPoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Adds a fault to a schedule that has run, close to an instant at which an agent changed something.
 * Since the same seed gives the same run up to this fault, it hits states that random times
 * practically never do, such as the middle of a promotion or a response in transit.
 */
final class TargetedFault {
  private static final List<FaultKind> KINDS =
      List.of(
          FaultKind.POWER_OFF,
          FaultKind.KILL_NODE,
          FaultKind.KILL_SERVER,
          FaultKind.KILL_AGENT,
          FaultKind.PAUSE_AGENT,
          FaultKind.KILL_GUARDIAN,
          FaultKind.CUT_NODE_FROM_STORE,
          FaultKind.NODE_UNHEARD_BY_STORE,
          FaultKind.STORE_UNHEARD_BY_NODE,
          FaultKind.CUT_REPLICATION,
          FaultKind.CUT_PEERS,
          FaultKind.ISOLATE_NODE,
          FaultKind.REVOKE_LEASE);
  private static final int ONE_IN = 3;
  private static final long SHORTEST_DELAY_NANOS = 1_000;

  private TargetedFault() {}

  /** The schedule with an added fault; empty if the run had no turning point. */
  static Optional<DraftScenario> addTo(
      DraftScenario draft, RunTimeline timeline, RandomSteps randomSteps) {
    SortedMap<String, List<TurningPoint>> byKind = new TreeMap<>();
    for (TurningPoint point : timeline.turningPoints()) {
      byKind.computeIfAbsent(point.what(), _ -> new ArrayList<>()).add(point);
    }
    if (byKind.isEmpty()) {
      return Optional.empty();
    }
    // Picks the kind of turning point first, or most faults would hit the most frequent kind.
    TurningPoint point = randomSteps.pick(randomSteps.pick(List.copyOf(byKind.values())));
    DraftStep fault =
        randomSteps
            .pick(allowedKinds(draft, randomSteps))
            .generate(randomSteps.targeting(point.node()));
    return Optional.of(with(fault, point.atNanos() + delay(randomSteps), draft, timeline));
  }

  /** The delay after the turning point: in a third of all cases 1 µs, otherwise up to 2 s. */
  private static long delay(RandomSteps randomSteps) {
    if (randomSteps.between(1, ONE_IN) == 1) {
      return SHORTEST_DELAY_NANOS;
    }
    return randomSteps.soon().toNanos();
  }

  /**
   * The kinds that are compatible with the schedule, which may have faults either of agents or of
   * guardians; if it has neither, the choice is random.
   */
  private static List<FaultKind> allowedKinds(DraftScenario draft, RandomSteps randomSteps) {
    boolean agents = draft.steps().stream().anyMatch(DraftStep::hindersAgent);
    boolean guardians = draft.steps().stream().anyMatch(step -> step.targetsPart("guardian"));
    List<FaultKind> kinds =
        FaultKind.withoutConflicts(
            KINDS, guardians || (!agents && randomSteps.random().nextBoolean()));
    return draft.promises().containsKey(ScheduleGenerator.MISROUTED)
        ? kinds.stream().filter(kind -> kind != FaultKind.REVOKE_LEASE).toList()
        : kinds;
  }

  /**
   * The schedule with {@code fault} at {@code atNanos} of its run. Later steps keep their times if
   * possible.
   */
  static DraftScenario with(
      DraftStep fault, long atNanos, DraftScenario draft, RunTimeline timeline) {
    int index = timeline.stepsDoneBy(atNanos);
    List<DraftStep> steps = new ArrayList<>(draft.steps());
    Duration wait = Duration.ofNanos(atNanos - timeline.stepFrom(index));
    if (index < steps.size()) {
      Duration left = steps.get(index).after().minus(wait);
      steps.set(index, steps.get(index).after(left.isNegative() ? Duration.ZERO : left));
    }
    steps.add(index, fault.after(wait));
    return StoreRestored.excusedIfUnnoticed(draft.withSteps(steps));
  }
}
