package dev.ordeal.engine;

import dev.ordeal.analysis.FaultSpan;
import dev.ordeal.environment.Waiting;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.evidence.Reach;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.Step;
import dev.ordeal.names.NodeName;
import dev.ordeal.names.Role;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The steps of {@code observe}: Ordeal only watches while the operator causes the faults. */
record Watching(RunContext run, Scenario scenario) {
  static boolean is(Scenario scenario) {
    return scenario.plan().kind().observeArguments().isPresent();
  }

  /** An interruption is the regular end. */
  void watch() {
    Step step = scenario.steps().getFirst();
    run.recorder().record(new Event.StepStarted(run.nowNs(), 0, "watch", "watch"));
    mark(FaultMark.ASKED);
    mark(FaultMark.APPLIED);
    run.interruption().pauseUntilRequest(step.after().atLeast());
    mark(FaultMark.HEALED);
    run.recorder().record(StepResult.met().event(run.nowNs(), 0));
  }

  /** The operator may have left a node down, so only writes have to return, with one primary. */
  StepResult settle() {
    long sinceNs = run.nowNs();
    try (var _ = Waiting.begin(run.world(), "a write to succeed, and a single primary")) {
      return run.interruption()
              .await(() -> state(sinceNs).isMet(), Duration.ofMillis(50), scenario.settle())
          ? StepResult.met()
          : state(sinceNs);
    }
  }

  /** A server that does not tell its role is down only if it refuses connections. */
  private StepResult state(long sinceNs) {
    String limit = DurationText.of(scenario.settle());
    if (!run.acknowledgements().anySince(sinceNs)) {
      return new StepResult.Missed("no write succeeded within " + limit);
    }
    Probes probes = run.environment().probes();
    List<NodeName> primaries = new ArrayList<>();
    List<NodeName> unknown = new ArrayList<>();
    for (NodeName node : scenario.plan().nodes()) {
      if (probes.canSee(Sensor.SERVER, node)) {
        Probes.ServerView server = probes.server(node, Duration.ofSeconds(1));
        if (server.role().equals(Optional.of(Role.PRIMARY))) {
          primaries.add(node);
        } else if (server.role().isEmpty() && server.reach() != Reach.REFUSED) {
          unknown.add(node);
        }
      }
    }
    if (primaries.size() > 1) {
      return new StepResult.Missed(
          "%s were still primaries after %s".formatted(names(primaries), limit), primaries);
    }
    return unknown.isEmpty()
        ? StepResult.met()
        : new StepResult.Unknown(
            "the role of %s was still unknown after %s".formatted(names(unknown), limit), unknown);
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

  private static String names(List<NodeName> nodes) {
    return nodes.stream().map(NodeName::value).collect(Collectors.joining(" and "));
  }
}
