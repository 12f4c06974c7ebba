package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A kind of random schedule in which single calls of all agents fail or take long throughout a
 * schedule of another kind.
 */
record DisturbedAgents(ScheduleKind other) implements ScheduleKind {
  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    List<DraftStep> steps = new ArrayList<>();
    steps.add(
        new DraftStep(
            Duration.ZERO,
            DraftStep.DISTURB_CALLS,
            group("node", "every-node", "share", randomSteps.pick("2%", "10%", "25%")),
            Optional.empty()));
    // An agent whose call takes long relies on its guardian.
    other.steps(randomSteps).stream()
        .filter(step -> !step.targetsPart("guardian"))
        .forEach(steps::add);
    return steps;
  }
}
