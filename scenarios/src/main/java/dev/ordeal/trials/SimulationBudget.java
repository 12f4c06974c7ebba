package dev.ordeal.trials;

import dev.ordeal.language.Scenario;
import dev.ordeal.language.Step;
import dev.ordeal.language.WorkloadPlan;
import dev.ordeal.world.DurationText;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.yaml.Problems;
import java.time.Duration;

/**
 * How long a scenario may last in simulation. Virtual time costs nothing, but {@code explore} keeps
 * the evidence in memory, so the limit follows from the number of events per second.
 */
record SimulationBudget(Scenario scenario) {
  private static final long MOST_EVENTS = 5_000_000;

  /** The samples of the sensors on one node without faults. */
  private static final int SAMPLES_PER_SECOND = 25;

  /** For the start, for operations and expectations, and for settling. */
  private static final Duration MARGIN = Duration.ofHours(2);

  private static final int WAKE_UPS_PER_EVENT = 200;

  /** Whether the pauses of the scenario are within the limit; reports the first step beyond it. */
  boolean fits(Problems problems) {
    Duration elapsed = scenario.warmUp();
    for (Step step : scenario.steps()) {
      elapsed = elapsed.plus(step.after().atMost());
      if (elapsed.compareTo(longest()) > 0) {
        problems.add(
            step.position(),
            "a simulation with this workload can last at most %s, but this step may start after %s"
                .formatted(DurationText.of(longest()), DurationText.of(elapsed)),
            "shorten the pauses or lower the rates");
        return false;
      }
    }
    return true;
  }

  /** The limits at which the simulation is aborted. */
  SimulationLimits limits() {
    return SimulationLimits.USUAL
        .withVirtualTime(longest().plus(MARGIN))
        .withWakeUps(MOST_EVENTS * WAKE_UPS_PER_EVENT);
  }

  private Duration longest() {
    WorkloadPlan load = scenario.workload();
    double perSecond =
        load.writesPerSecond()
            + load.readsPerSecond()
            + load.registersPerSecond()
            + load.longSessions()
            + SAMPLES_PER_SECOND * scenario.plan().nodes().size();
    return Duration.ofMinutes((long) (MOST_EVENTS / perSecond / 60));
  }
}
