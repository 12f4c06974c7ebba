package dev.ordeal.engine;

import dev.ordeal.checks.LeaderWhenPossible;
import dev.ordeal.environment.running.Inspection;
import dev.ordeal.language.Scenario;
import dev.ordeal.world.TaskGroup;

/** Samples throughout a run whether a leader could be elected, if a promise needs that. */
final class ElectionSampling {
  private final RunContext run;
  private final TaskGroup group;

  ElectionSampling(RunContext run) {
    this.run = run;
    this.group = run.world().group("election sampling");
  }

  void start(Scenario scenario) {
    if (scenario.promises().stream().anyMatch(LeaderWhenPossible.class::isInstance)) {
      group.spawn("election sampling", this::sample);
    }
  }

  private void sample() {
    while (true) {
      run.environment().inspect(new Inspection.Election(), run.recorder());
      run.world().sleep(LeaderWhenPossible.INTERVAL);
    }
  }

  void stop() {
    group.kill();
  }
}
