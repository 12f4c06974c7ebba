package dev.ordeal.trials;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.ordeal.certificate.SafetyFinding;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.engine.Judgement;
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
 * @param figures the figures of all conclusive verdicts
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
        FigureSummary.of(judgements.stream().map(TrialSetSummary::conclusive).toList()),
        FinishedTrial.safetyOf(finished));
  }

  private static boolean failsAsExpected(Judgement judgement) {
    return judgement.outcome() != Outcome.PASS && judgement.surprises().isEmpty();
  }

  private static List<Verdict> conclusive(Judgement judgement) {
    return judgement.verdicts().stream()
        .filter(verdict -> verdict.outcome() != Outcome.INCONCLUSIVE)
        .toList();
  }

  /** The number of trials with this outcome. */
  public int count(Outcome outcome) {
    return outcomes.getOrDefault(outcome, 0);
  }
}
