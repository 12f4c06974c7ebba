package dev.ordeal.explore;

import java.util.ArrayList;
import java.util.List;

/**
 * A kind of random schedule that leaves about half of the faults of another kind in force until a
 * long quiet period has passed.
 */
record LastingFaults(ScheduleKind other) implements ScheduleKind {
  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    List<DraftStep> steps = new ArrayList<>();
    for (DraftStep step : other.steps(randomSteps)) {
      boolean stays = !step.verb().equals(DraftStep.AWAIT) && randomSteps.random().nextBoolean();
      steps.add(stays ? step.untilTheEnd() : step);
    }
    steps.set(steps.size() - 1, ElectionSteps.calm(randomSteps));
    return steps;
  }
}
