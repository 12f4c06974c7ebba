package dev.ordeal.assess;

import dev.ordeal.assess.advice.Weakness;
import dev.ordeal.assess.failures.FailureResult;
import dev.ordeal.assess.failures.Forecast;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.Timings;
import dev.ordeal.trials.SkippedScenario;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The sentences of an assessment, which the terminal, the page and the Markdown share. Code is in
 * backticks.
 *
 * @param comparison the lines about a baseline
 */
public record AssessmentText(Assessment assessment, List<String> comparison) {
  public AssessmentSummary summary() {
    return new AssessmentSummary(assessment);
  }

  public AssessmentTables tables() {
    return new AssessmentTables(assessment);
  }

  /** {@code weakness} or {@code warning}, by whether it decides the verdict. */
  public String kind(Weakness weakness) {
    return weakness.misses(assessment.objective()) ? "weakness" : "warning";
  }

  /** Code with the sentence that introduces it; the code may be blank. */
  public record Step(String sentence, String code) {}

  /** How to make all changes. */
  public List<Step> change() {
    List<Step> steps = new ArrayList<>();
    assessment
        .change()
        .ifPresent(change -> {
          if (!change.shown().isBlank()) {
            steps.add(new Step("All advice changes these lines:", change.shown().stripTrailing()));
          }
          if (!change.apply().isEmpty()) {
            steps.add(new Step("To apply `%s`:".formatted(AssessmentFiles.PATCH), change.apply()));
          }
          if (!change.command().isEmpty()) {
            steps.add(
                new Step(
                    "A running cluster takes its dynamic settings not from files, but from this"
                        + " command:",
                    change.command()));
          }
          change
              .omissions()
              .forEach(each ->
                  steps.add(
                      new Step(
                          "The patch leaves out `%s`, because %s."
                              .formatted(each.what(), each.reason()),
                          "")));
        });
    return steps;
  }

  /** What the advice was measured to cost. */
  public List<String> sideEffects() {
    List<String> lines = new ArrayList<>();
    new Proof(assessment.forecasts(), assessment.results(), assessment.advised())
        .newHarms()
        .forEach(finding ->
            lines.add(
                "Seen only with the advice: when %s, %s."
                    .formatted(finding.failure().title(), finding.harm().clause())));
    price(each ->
            each.exactOutage()
                .filter(_ -> each.failure().waitsForLease() && !each.has(Harm.NO_WRITES)))
        .ifPresent(times ->
            lines.add(
                "A failover took %s before and %s with the advice."
                    .formatted(Timings.text(times.before), Timings.text(times.after))));
    price(FailureResult::commitTime)
        .ifPresent(times ->
            lines.add(
                String.format(
                    Locale.ROOT,
                    "A commit took %.1f ms before and %.1f ms with the advice, without real disks"
                        + " and networks.",
                    times.before * 1e3,
                    times.after * 1e3)));
    return lines;
  }

  private record Price(double before, double after) {}

  private Optional<Price> price(Function<FailureResult, Optional<Double>> figure) {
    return mean(assessment.results(), figure)
        .flatMap(
            before -> mean(assessment.advised(), figure).map(after -> new Price(before, after)));
  }

  private static Optional<Double> mean(
      List<FailureResult> results, Function<FailureResult, Optional<Double>> figure) {
    return results.stream()
        .flatMap(each -> figure.apply(each).stream())
        .mapToDouble(time -> time)
        .average()
        .stream()
        .boxed()
        .findFirst();
  }

  /** One line for each reason. */
  public List<String> skipped() {
    return assessment.skipped().stream()
        .collect(
            Collectors.groupingBy(
                SkippedScenario::reason,
                LinkedHashMap::new,
                Collectors.mapping(SkippedScenario::scenario, Collectors.joining(", "))))
        .entrySet()
        .stream()
        .map(each ->
            "Not %s: %s (%s)."
                .formatted(
                    assessment.isReviewOnly() ? "reviewed" : "run", each.getValue(), each.getKey()))
        .toList();
  }

  public List<String> limits() {
    List<String> lines = new ArrayList<>();
    boolean hasTimes =
        !assessment.results().isEmpty()
            || assessment.review().map(Assessment.Forecasts::isComplete).orElse(true);
    boolean hasBounds =
        Stream.concat(
                assessment.forecasts().stream().map(Forecast::worstCase),
                assessment.results().stream().map(FailureResult::worstCase))
            .anyMatch(Optional::isPresent);
    lines.add(
        !hasTimes
            ? "The length of each outage, and so the worst cases, are unknown without a run."
            : (assessment.results().isEmpty() ? "" : "Each row is one run, and so a sample. ")
                + (hasBounds
                    ? "The worst case follows from the settings; the crash recovery and replay of a"
                        + " busy database add to it."
                    : "The settings give no bound on the length of an outage."));
    lines.addAll(skipped());
    String untested =
        assessment.results().stream()
            .flatMap(each -> each.notTested().stream())
            .distinct()
            .collect(Collectors.joining("; "));
    if (!untested.isEmpty()) {
      lines.add("Not tested: " + untested + ".");
    }
    Stream.of(assessment.results(), assessment.advised(), assessment.reference())
        .flatMap(List::stream)
        .forEach(result ->
            result
                .remarks()
                .forEach(remark ->
                    lines.add(
                        result.run().replaceFirst("/.*", "/")
                            + result.failure().word()
                            + ": "
                            + remark)));
    return lines;
  }
}
