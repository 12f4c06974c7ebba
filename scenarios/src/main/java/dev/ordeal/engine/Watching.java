package dev.ordeal.engine;

import dev.ordeal.analysis.FaultSpan;
import dev.ordeal.environment.Waiting;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.Step;
import dev.ordeal.names.NodeName;
import dev.ordeal.names.Role;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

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

  /** The operator may have left a node down, so only writes have to return, with one primary. */
  StepResult settle() {
    long sinceNs = run.nowNs();
    String limit = DurationText.of(scenario.settle());
    try (var _ = Waiting.begin(run.world(), "a write to succeed, and a single primary")) {
      if (run.interruption()
          .await(
              () -> run.acknowledgements().anySince(sinceNs) && primaries().size() < 2,
              Duration.ofMillis(50),
              scenario.settle())) {
        return StepResult.met();
      }
    }
    return new StepResult.Missed(
        run.acknowledgements().anySince(sinceNs)
            ? "%s were still primaries after %s".formatted(String.join(" and ", primaries()), limit)
            : "no write succeeded within " + limit);
  }

  private List<String> primaries() {
    Probes probes = run.environment().probes();
    return scenario.plan().nodes().stream()
        .filter(node ->
            probes.server(node, Duration.ofSeconds(1)).role().equals(Optional.of(Role.PRIMARY)))
        .map(NodeName::value)
        .toList();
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
