package dev.ordeal.trials;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.engine.Judgement;
import dev.ordeal.safety.OutageFigures;
import dev.ordeal.safety.SafetyFinding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The summary of the trials of one set.
 *
 * @param outcomes the number of trials by outcome, without those that could not run
 * @param notRun the number of trials that could not run
 * @param asExpected the number of trials with a broken or inconclusive promise and only expected
 *     outcomes
 * @param figures the time without writes, the figures of all conclusive verdicts, and all lower
 *     bounds
 */
public record TrialSetSummary(
    TrialSet set,
    Map<Outcome, Integer> outcomes,
    int notRun,
    int asExpected,
    List<FigureSummary> figures,
    List<SafetyFinding> safety) {

  /** A summary for each set, in the order of their first trials. */
  public static List<TrialSetSummary> each(List<FinishedTrial> all) {
    return bySet(all).map(TrialSetSummary::of).toList();
  }

  public static Stream<List<FinishedTrial>> bySet(List<FinishedTrial> all) {
    return all.stream()
        .collect(groupingBy(FinishedTrial::set, LinkedHashMap::new, toList()))
        .values()
        .stream();
  }

  /**
   * @param finished the trials of one set, at least one
   */
  public static TrialSetSummary of(List<FinishedTrial> finished) {
    List<Judgement> judgements =
        finished.stream().map(FinishedTrial::judgement).flatMap(Optional::stream).toList();
    Map<Outcome, Integer> outcomes = new TreeMap<>();
    judgements.forEach(judgement -> outcomes.merge(judgement.outcome(), 1, Integer::sum));
    return new TrialSetSummary(
        finished.getFirst().set(),
        outcomes,
        finished.size() - judgements.size(),
        (int) judgements.stream().filter(TrialSetSummary::failsAsExpected).count(),
        FigureSummary.of(finished.stream().map(TrialSetSummary::measured).toList()),
        FinishedTrial.safetyOf(finished));
  }

  private static boolean failsAsExpected(Judgement judgement) {
    return judgement.outcome() != Outcome.PASS && judgement.surprises().isEmpty();
  }

  private static List<FigureSummary.Measured> measured(FinishedTrial trial) {
    List<FigureSummary.Measured> all = new ArrayList<>();
    List<Figure> outage = trial.outage();
    // The phases of an outage that was cut short are not those of a whole one.
    outage.stream()
        .limit(outage.getFirst().certainty() == Figure.Certainty.EXACT ? outage.size() : 1)
        .forEach(figure -> all.add(new FigureSummary.Measured(OutageFigures.PROMISE, figure)));
    for (Verdict verdict : trial.verdicts()) {
      verdict.figures().stream()
          .filter(_ -> !verdict.promise().equals(OutageFigures.PROMISE))
          .filter(figure -> verdict.outcome() != Outcome.INCONCLUSIVE || figure.isLowerBound())
          .forEach(figure -> all.add(new FigureSummary.Measured(verdict.promise(), figure)));
    }
    return all;
  }

  /** The number of trials with this outcome. */
  public int count(Outcome outcome) {
    return outcomes.getOrDefault(outcome, 0);
  }
}
