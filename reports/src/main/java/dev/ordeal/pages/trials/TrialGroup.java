package dev.ordeal.pages.trials;

import dev.ordeal.checks.Outcome;
import dev.ordeal.safety.SafetyFinding;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Trials that are drawn together; groups of one section are shown side by side, on the same scale.
 *
 * @param section what they have in common with other groups, such as the scenario
 * @param name what they differ in, such as the agent with its times
 * @param limit what was promised; empty if nothing was
 * @param spread a summary of the measured values; empty if there are none
 * @param notRun how many trials could not be run
 * @param repeat the command that repeats one of the trials; empty if the page of each has its own
 * @param safety of its trials; empty if the top of the page says it all
 */
public record TrialGroup(
    String section,
    String name,
    Optional<Limit> limit,
    String spread,
    List<ShownTrial> trials,
    int notRun,
    Optional<String> repeat,
    List<SafetyFinding> safety) {
  /**
   * A promised bound.
   *
   * @param value in the unit of the trials' figures
   * @param text {@code at most 5 s}
   */
  public record Limit(double value, String text) {}

  public TrialGroup {
    trials = List.copyOf(trials);
  }

  /** The trials with a measured value, the least first. */
  List<ShownTrial> byValue() {
    return trials.stream()
        .filter(trial -> trial.figure().isPresent())
        .sorted(Comparator.comparingDouble(ShownTrial::value))
        .toList();
  }

  long count(Outcome outcome) {
    return trials.stream().filter(trial -> trial.outcome() == outcome).count();
  }
}
