package dev.ordeal.allure;

import dev.ordeal.analysis.FaultMarkText;
import dev.ordeal.analysis.TargetText;
import dev.ordeal.checks.Expected;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.pages.Markup;
import io.qameta.allure.model.Parameter;
import io.qameta.allure.model.Stage;
import io.qameta.allure.model.Status;
import io.qameta.allure.model.StatusDetails;
import io.qameta.allure.model.StepResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Builds the steps of an Allure result: the scenario's steps with their fault marks, then one for
 * each verdict.
 */
record AllureSteps(Evidence evidence, List<Verdict> verdicts, Expected expected, RunClock clock) {
  List<StepResult> all() {
    List<StepResult> steps = new ArrayList<>();
    List<Event.FaultMarked> unassigned =
        new ArrayList<>(evidence.of(Event.FaultMarked.class).toList());
    evidence.of(Event.StepStarted.class).forEach(started -> steps.add(step(started, unassigned)));
    unassigned.forEach(mark -> steps.add(mark(mark)));
    steps.sort(Comparator.comparing(StepResult::getStart));
    verdicts.forEach(verdict -> steps.add(verdict(verdict)));
    return steps;
  }

  /** A scenario's step; moves the marks made during it out of {@code unassigned}. */
  private StepResult step(Event.StepStarted started, List<Event.FaultMarked> unassigned) {
    var ended =
        evidence
            .of(Event.StepEnded.class)
            .filter(end -> end.index() == started.index())
            .findFirst();
    long from = started.atNs();
    long to = ended.map(Event.StepEnded::atNs).orElse(clock.endNs());
    Status status =
        ended
            .filter(end -> end.done() || end.failed())
            .map(end -> end.done() ? Status.PASSED : Status.FAILED)
            .orElse(Status.BROKEN);
    StepResult step = new StepResult().setName(Markup.readable(started.text())).setStatus(status);
    ended
        .filter(end -> !end.done())
        .ifPresent(end ->
            step.setStatusDetails(new StatusDetails().setMessage(Markup.readable(end.words()))));
    List<Event.FaultMarked> within =
        unassigned.stream().filter(mark -> from <= mark.atNs() && mark.atNs() <= to).toList();
    unassigned.removeAll(within);
    within.forEach(mark -> step.getSteps().add(mark(mark)));
    return timed(step, from, to);
  }

  private StepResult mark(Event.FaultMarked mark) {
    String name =
        "%s %s: %s"
            .formatted(mark.fault(), TargetText.brief(mark.targets()), FaultMarkText.of(mark));
    boolean failed = mark.mark() == FaultMark.FAILED;
    StepResult step =
        new StepResult().setName(name).setStatus(failed ? Status.BROKEN : Status.PASSED);
    if (!TargetText.brief(mark.targets()).equals(String.join(", ", mark.targets()))) {
      step.getParameters().add(parameter("targets", String.join(", ", mark.targets())));
    }
    if (!mark.means().isEmpty()) {
      step.getParameters().add(parameter("method", mark.means()));
    }
    if (!mark.words().isEmpty()) {
      step.getParameters().add(parameter("details", mark.words()));
    }
    return timed(step, mark.atNs(), mark.atNs());
  }

  private StepResult verdict(Verdict verdict) {
    StepResult step =
        new StepResult().setName(AllureText.headline(verdict, expected)).setStatus(status(verdict));
    step.getParameters().add(parameter("promised", verdict.bound()));
    // Allure shows status details only for steps that did not pass.
    if (step.getStatus() != Status.PASSED) {
      step.setStatusDetails(new StatusDetails().setMessage(Markup.readable(verdict.words())));
    } else {
      step.getParameters().add(parameter("explanation", verdict.words()));
    }
    for (Figure figure : verdict.figures()) {
      step.getParameters().add(parameter(figure.label(), figure.text()));
    }
    return timed(step, clock.endNs(), clock.endNs());
  }

  /**
   * An expected broken or inconclusive verdict is skipped, which is how Allure shows expected
   * failures.
   */
  Status status(Verdict verdict) {
    if (!expected.isSurprise(verdict)) {
      return verdict.outcome() == Outcome.PASS ? Status.PASSED : Status.SKIPPED;
    }
    return verdict.outcome() == Outcome.INCONCLUSIVE ? Status.BROKEN : Status.FAILED;
  }

  /** The figures of all verdicts, including outage phases; they differ from run to run. */
  List<Parameter> figures() {
    return verdicts.stream()
        .flatMap(verdict -> verdict.figures().stream())
        .map(figure -> parameter(figure.label(), figure.text()))
        .distinct()
        .toList();
  }

  /** A parameter that is not part of the test's identity. */
  static Parameter parameter(String name, String value) {
    return new Parameter().setName(name).setValue(Markup.readable(value)).setExcluded(true);
  }

  private StepResult timed(StepResult step, long fromNs, long toNs) {
    return step.setStage(Stage.FINISHED).setStart(clock.millis(fromNs)).setStop(clock.millis(toNs));
  }
}
