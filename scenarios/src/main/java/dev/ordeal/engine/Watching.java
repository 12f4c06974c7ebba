package dev.ordeal.engine;

import dev.ordeal.analysis.FaultSpan;
import dev.ordeal.environment.Waiting;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.Step;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.List;

/** The steps of {@code observe}: Ordeal only watches while the operator causes the faults. */
record Watching(RunContext run, Scenario scenario) {
  static boolean is(Scenario scenario) {
    return scenario.plan().existing().filter(cluster -> cluster.cluster().isEmpty()).isPresent();
  }

  /** An interruption is the regular end. */
  void watch() {
    Step step = scenario.steps().getFirst();
    run.recorder().record(new Event.StepStarted(run.nowNs(), 0, "watch"));
    mark(FaultMark.ASKED);
    mark(FaultMark.APPLIED);
    run.interruption().pauseUntilRequest(step.after().atLeast());
    mark(FaultMark.HEALED);
    run.recorder().record(StepResult.met().event(run.nowNs(), 0));
  }

  /** The operator may have left a node down, so only the writes have to return. */
  StepResult settle() {
    long sinceNs = run.nowNs();
    try (var _ = Waiting.begin(run.world(), "a write to succeed")) {
      return run.interruption()
              .await(
                  () -> run.acknowledgements().anySince(sinceNs),
                  Duration.ofMillis(50),
                  scenario.settle())
          ? StepResult.met()
          : new StepResult.Missed(
              "no write succeeded within " + DurationText.of(scenario.settle()));
    }
  }

  /**
   * Checks measure from the first fault, so the whole time counts as one. It has no target, and so
   * excuses no node.
   */
  private void mark(FaultMark mark) {
    run.recorder()
        .record(
            new Event.FaultMarked(
                run.nowNs(), 1, FaultSpan.OBSERVATION, List.of(), mark, "the operator", ""));
  }
}
