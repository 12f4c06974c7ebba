package dev.ordeal.pages.trials;

import dev.ordeal.checks.Outcome;
import dev.ordeal.safety.SafetyFinding;
import java.util.List;

/**
 * The overall result at the top of the overview page of many trials.
 *
 * @param outcome decides the colour of the title
 * @param title one sentence
 * @param findings one for each promise; empty if the title is enough
 * @param note a line below the title; may be empty
 * @param safety of all trials together
 */
public record TrialsResult(
    Outcome outcome,
    String title,
    List<Finding> findings,
    String note,
    List<SafetyFinding> safety) {
  /**
   * What the trials show of one promise.
   *
   * @param word the result in a word or two, in the colour of {@code outcome}
   * @param promise what was promised
   * @param counts how many trials kept it
   */
  public record Finding(Outcome outcome, String word, String promise, String counts) {}

  public TrialsResult {
    findings = List.copyOf(findings);
  }
}
