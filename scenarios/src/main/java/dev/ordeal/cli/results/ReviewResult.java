package dev.ordeal.cli.results;

import dev.ordeal.assess.Assessment;
import dev.ordeal.assess.AssessmentSummary;
import dev.ordeal.assess.advice.Weakness;
import dev.ordeal.checks.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * What a review of a cluster's settings has found, as JUnit XML and the metrics show it.
 *
 * @param worstCases in seconds, by the name of the failure
 */
public record ReviewResult(
    String cluster, List<Case> cases, SequencedMap<String, Double> worstCases) {
  /** The name of the case that has the verdict of the whole assessment. */
  static final String VERDICT = "verdict";

  /**
   * @param isWarning whether it is shown, but decides nothing
   */
  public record Case(String name, Outcome outcome, boolean isWarning, String message) {}

  public static ReviewResult of(Assessment assessment) {
    List<Case> cases = new ArrayList<>();
    cases.add(
        new Case(
            VERDICT, assessment.outcome(), false, new AssessmentSummary(assessment).headline()));
    for (Weakness weakness : assessment.weaknesses()) {
      boolean misses = weakness.misses(assessment.objective());
      if (!weakness.rule().equals(Weakness.UNEXPLAINED)) {
        cases.add(
            new Case(
                weakness.rule(),
                misses ? Outcome.FAIL : Outcome.PASS,
                !misses,
                weakness.sentence()
                    + weakness.advice().map(advice -> " " + advice.change()).orElse("")));
      }
    }
    SequencedMap<String, Double> worstCases = new LinkedHashMap<>();
    assessment
        .forecasts()
        .forEach(each ->
            each.worstCase().ifPresent(time -> worstCases.put(each.failure().word(), time)));
    return new ReviewResult(
        assessment.series().map(Assessment.Series::cluster).orElse(""), cases, worstCases);
  }
}
