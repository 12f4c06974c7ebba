package dev.ordeal.explore;

import dev.ordeal.simulation.ports.Decorator;
import java.util.Optional;
import java.util.Set;

/**
 * The result of exploring one seed: its final schedule, with the faults that were added after its
 * first run, and its last run.
 *
 * @param simulations the number of runs: one for the generated schedule, and one for each added
 *     fault
 */
record SeedRun(DraftScenario draft, ScheduleRun run, int simulations) {
  /**
   * Runs the schedule. While every promise holds, it adds targeted faults, up to the schedule's
   * number, and runs it again after each.
   *
   * @param seed the seed of the simulated world
   */
  static SeedRun of(
      ScheduleGenerator.Schedule schedule, long seed, Set<? extends Decorator> decorators) {
    DraftScenario draft = schedule.draft();
    ScheduleRun run = ScheduleRun.of(draft, seed, decorators);
    int simulations = 1;
    for (int i = 0; i < schedule.targetedFaults() && run.broken().isEmpty(); i++) {
      Optional<DraftScenario> withFault =
          TargetedFault.addTo(draft, run.timeline(), schedule.randomSteps());
      if (withFault.isPresent()) {
        draft = withFault.get();
        run = ScheduleRun.of(draft, seed, decorators);
        simulations++;
      }
    }
    return new SeedRun(draft, run, simulations);
  }
}
