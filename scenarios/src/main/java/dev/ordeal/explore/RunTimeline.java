package dev.ordeal.explore;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.Phase;
import dev.ordeal.simulation.ports.TurningPoint;
import dev.ordeal.trials.Simulation;
import java.util.List;

/**
 * The times of a run's steps and turning points, in nanoseconds since its start.
 *
 * @param turningPoints when agents changed something during the fault phase
 * @param faultsFrom the start of the fault phase
 * @param stepsEnded the end of each step
 */
record RunTimeline(List<TurningPoint> turningPoints, long faultsFrom, List<Long> stepsEnded) {
  static final RunTimeline NONE = new RunTimeline(List.of(), 0, List.of());

  static RunTimeline of(Simulation.Seen seen) {
    Evidence evidence = seen.evidence();
    long from = startOf(evidence, Phase.FAULTS);
    long until = startOf(evidence, Phase.HEAL);
    List<TurningPoint> duringFaults =
        seen.turningPoints().stream()
            .filter(point -> point.atNanos() >= from && point.atNanos() < until)
            .toList();
    List<Long> ended =
        evidence.of(Event.StepEnded.class).map(Event::atNs).filter(at -> at <= until).toList();
    return new RunTimeline(duringFaults, from, ended);
  }

  private static long startOf(Evidence evidence, Phase wanted) {
    return evidence
        .of(Event.PhaseStarted.class)
        .filter(begin -> begin.phase() == wanted)
        .mapToLong(Event::atNs)
        .findFirst()
        .orElse(Long.MAX_VALUE);
  }

  /** The number of steps that had ended by {@code nanos}. */
  int stepsDoneBy(long nanos) {
    return Math.toIntExact(stepsEnded.stream().filter(ended -> ended <= nanos).count());
  }

  /** The earliest start of the step with this index. */
  long stepFrom(int index) {
    return index == 0 ? faultsFrom : stepsEnded.get(index - 1);
  }
}
