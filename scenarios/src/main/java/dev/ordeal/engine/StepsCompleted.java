package dev.ordeal.engine;

import dev.ordeal.analysis.Run;
import dev.ordeal.checks.Check;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.checks.Witness;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.Phase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Checks that everything that the steps expect happened in time, and the environment settled after
 * healing.
 *
 * <p>Inconclusive if a fault could not be applied, had no observed effect or could not be healed,
 * if an operation was refused, if a failover began before the first fault, or if the run did not
 * complete: the run then differs from the scenario. An expectation missed after such a deviation or
 * after a skipped step is inconclusive too; one missed before it fails, and so does an environment
 * that does not settle with no fault in force. A step whose state could not be observed, for lack
 * of an answer, is inconclusive.
 */
public record StepsCompleted() implements Check {
  /** The name of this check among the expected outcomes of a scenario. */
  public static final String PROMISE = "story";

  @Override
  public String promise() {
    return PROMISE;
  }

  @Override
  public String bound() {
    return "every step, and settled";
  }

  @Override
  public Verdict judge(Run run) {
    Evidence evidence = run.evidence();
    Map<Integer, Event.StepStarted> begun = new HashMap<>();
    evidence.of(Event.StepStarted.class).forEach(step -> begun.put(step.index(), step));
    List<Missed> missed =
        evidence
            .of(Event.StepEnded.class)
            .filter(step -> !step.done())
            .map(step -> missed(run, Objects.requireNonNull(begun.get(step.index())), step))
            .toList();
    if (!missed.isEmpty()) {
      boolean fails =
          missed.stream().anyMatch(step -> step.ended().failed() && step.deviations().isEmpty());
      return verdict(
          fails ? Outcome.FAIL : Outcome.INCONCLUSIVE,
          String.join(" ", missed.stream().map(Missed::detail).toList()),
          missed.stream().map(Missed::witness).toList());
    }
    List<StepNotDone> failed =
        StepNotDone.in(run).stream().filter(each -> !each.isSkipped()).toList();
    if (!failed.isEmpty()) {
      return verdict(
          Outcome.INCONCLUSIVE,
          String.join(" ", failed.stream().map(each -> each.detail() + ".").toList()),
          failed.stream()
              .map(each -> new Witness(each.detail(), each.targets(), each.atNs(), each.atNs()))
              .toList());
    }
    return completed(evidence, begun.size());
  }

  private static Missed missed(Run run, Event.StepStarted begun, Event.StepEnded ended) {
    Evidence evidence = run.evidence();
    boolean settles =
        evidence
            .of(Event.PhaseStarted.class)
            .anyMatch(begin -> begin.phase() == Phase.SETTLE && begin.atNs() <= begun.atNs());
    List<StepNotDone> deviations =
        settles
            ? StepNotDone.unhealed(evidence, begun.atNs())
            : StepNotDone.in(run).stream().filter(each -> each.sinceNs() <= ended.atNs()).toList();
    return new Missed(begun, ended, deviations);
  }

  /**
   * A step whose expectation was not met in time.
   *
   * @param deviations earlier deviations from the scenario that may be the cause
   */
  private record Missed(
      Event.StepStarted begun, Event.StepEnded ended, List<StepNotDone> deviations) {
    String detail() {
      String detail = "`%s`: %s.".formatted(begun.text(), ended.words());
      if (deviations.isEmpty()) {
        return detail;
      }
      return detail
          + " This is inconclusive, because the run had deviated from the scenario: "
          + String.join("; ", deviations.stream().map(StepNotDone::detail).toList())
          + ".";
    }

    Witness witness() {
      return new Witness(ended.words(), List.of(), begun.atNs(), ended.atNs());
    }
  }

  private Verdict completed(Evidence evidence, int steps) {
    List<Event.RunEnded> ends = evidence.of(Event.RunEnded.class).toList();
    if (ends.isEmpty()) {
      return verdict(
          Outcome.INCONCLUSIVE,
          "The run did not finish: Ordeal was killed or could not write the evidence.",
          List.of());
    }
    if (!ends.getLast().completed()) {
      return verdict(
          Outcome.INCONCLUSIVE, "The run was aborted: " + ends.getLast().reason() + ".", List.of());
    }
    return verdict(Outcome.PASS, "None of the " + steps + " steps failed.", List.of());
  }

  private Verdict verdict(Outcome outcome, String detail, List<Witness> witnesses) {
    return new Verdict(promise(), bound(), outcome, detail, witnesses, List.of());
  }
}
