package dev.ordeal.explore;

import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.engine.Judgement;
import dev.ordeal.engine.StepsCompleted;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.evidence.Event;
import dev.ordeal.language.Scenario;
import dev.ordeal.simulation.ports.Decorator;
import dev.ordeal.trials.Simulation;
import dev.ordeal.world.SimulationFailed;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The result of running a schedule once.
 *
 * @param broken the verdicts of broken promises
 * @param held the promises that held
 * @param conclusive whether every promise could be judged
 * @param timeline the times of steps and turning points
 * @param events all the evidence
 */
record ScheduleRun(
    List<Verdict> broken,
    List<String> held,
    boolean conclusive,
    CoveredPaths paths,
    RunTimeline timeline,
    List<Event> events) {
  /** The promise that no task of the agents fails. */
  static final String NO_ERROR = "no-task-fails";

  /** The promise that the environment comes up before the first fault. */
  static final String STARTS = "starts";

  static ScheduleRun of(DraftScenario draft, long seed, Set<? extends Decorator> decorators) {
    return of(draft.scenario(), seed, decorators);
  }

  static ScheduleRun of(Scenario scenario, long seed, Set<? extends Decorator> decorators) {
    try {
      Simulation.Seen seen = Simulation.watch(scenario, seed, decorators);
      Judgement judgement = Judgement.of(scenario, seen.evidence());
      List<Verdict> verdicts = judgement.verdicts();
      return new ScheduleRun(
          verdicts.stream().filter(verdict -> verdict.outcome() == Outcome.FAIL).toList(),
          verdicts.stream()
              .filter(verdict -> verdict.outcome() == Outcome.PASS)
              .map(Verdict::promise)
              .toList(),
          judgement.isConclusive(),
          CoveredPaths.of(seen),
          RunTimeline.of(seen),
          seen.evidence().events());
    } catch (SimulationFailed failed) {
      boolean starting = failed.getCause() instanceof EnvironmentFailed;
      return failed(starting ? STARTS : NO_ERROR, String.valueOf(failed.getMessage()));
    }
  }

  private static ScheduleRun failed(String promise, String detail) {
    var verdict = new Verdict(promise, "always", Outcome.FAIL, detail, List.of(), List.of());
    return new ScheduleRun(
        List.of(verdict), List.of(), true, CoveredPaths.none(), RunTimeline.NONE, List.of());
  }

  /** The broken promise to report; that of completed steps only if there is no other. */
  Optional<Verdict> worst() {
    return broken.stream()
        .filter(verdict -> !verdict.promise().equals(StepsCompleted.PROMISE))
        .findFirst()
        .or(() -> broken.stream().findFirst());
  }

  /** Whether both runs gave the same evidence and the same verdicts of broken promises. */
  boolean isSameAs(ScheduleRun other) {
    return events.equals(other.events) && broken.equals(other.broken);
  }

  boolean breaks(String promise) {
    return broken.stream().anyMatch(verdict -> verdict.promise().equals(promise));
  }

  /** Whether the promise was judged, and held. */
  boolean keeps(String promise) {
    return List.of(STARTS, NO_ERROR).contains(promise)
        ? !breaks(STARTS) && !breaks(NO_ERROR)
        : held.contains(promise);
  }
}
