package dev.ordeal.assess;

import dev.ordeal.assess.advice.Finding;
import dev.ordeal.assess.failures.FailureResult;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.RecoveryObjective;
import dev.ordeal.assess.failures.Timings;
import dev.ordeal.checks.Outcome;
import dev.ordeal.trials.SkippedScenario;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The sentences and tables of an assessment, which the terminal, the page and the Markdown share.
 * Code is in backticks.
 *
 * @param comparison the lines about a baseline
 */
public record AssessmentText(Assessment assessment, List<String> comparison) {
  public static final List<String> COLUMNS =
      List.of(
          "failure",
          "without writes",
          "worst case",
          "lost writes",
          "two primaries",
          "recovers",
          "result");

  /** Follows the name of the patch file. */
  static final String ABOUT_PATCH =
      "has all changes below, and its first line says where to apply it. To apply them one by one"
          + " instead, keep their order: each counts its lines after those above it.";

  private static final String UNKNOWN = "unknown";

  public record Table(String title, List<Row> rows) {}

  public record Row(FailureResult result, List<String> cells) {}

  /** The verdict, followed by any loss of writes, even one that the objective allows. */
  public String headline() {
    long lost = lostWrites();
    boolean isLowerBound =
        assessment.results().stream()
            .anyMatch(
                each -> each.lostWrites().isEmpty() || each.lostWritesAtLeast().orElse(false));
    return verdict()
        + (lost == 0
            ? ""
            : "; %s%d acknowledged %s lost"
                .formatted(atLeast(isLowerBound), lost, lost == 1 ? "write was" : "writes were"));
  }

  /** In all runs of the cluster as it is. */
  long lostWrites() {
    return assessment.results().stream()
        .flatMap(each -> each.lostWrites().stream())
        .mapToLong(count -> count)
        .sum();
  }

  private static String atLeast(boolean isLowerBound) {
    return isLowerBound ? "at least " : "";
  }

  /** Whether {@value AssessmentFiles#PATCH} was written. */
  boolean hasPatch() {
    return assessment.finished()
        && assessment.weaknesses().stream().anyMatch(each -> !each.diff().isEmpty());
  }

  private String verdict() {
    long missed = count(Outcome.FAIL);
    int all = assessment.planned();
    String failures = all == 1 ? "1 failure" : all + " failures";
    RecoveryObjective objective = assessment.objective();
    if (assessment.results().size() < all) {
      return "Unfinished after %d of %s%s"
          .formatted(
              assessment.results().size(),
              failures,
              missed > 0 ? ", of which " + missed + " failed" : "");
    }
    if (assessment.outcome() == Outcome.INCONCLUSIVE) {
      return "Inconclusive in %d of %s".formatted(count(Outcome.INCONCLUSIVE), failures);
    }
    if (!objective.exists()) {
      int found = assessment.weaknesses().size();
      return "%s in %s; no objective was given"
          .formatted(
              found == 0 ? "No weakness" : found == 1 ? "1 weakness" : found + " weaknesses",
              failures);
    }
    return missed > 0
        ? "Objective (%s) missed in %d of %s".formatted(objective.text(), missed, failures)
        : "Objective (%s) met in %s%s"
            .formatted(
                objective.text(),
                failures,
                assessment.weaknesses().isEmpty() ? "" : ", but with weaknesses");
  }

  private long count(Outcome outcome) {
    return assessment.results().stream().filter(each -> each.outcome() == outcome).count();
  }

  public List<Table> tables() {
    return Stream.of(
            new Table(
                "The cluster as it is",
                assessment.results().stream().map(each -> new Row(each, cells(each))).toList()),
            changed("With all advice, on a copy (before -> after)", assessment.advised()),
            changed(
                "With the advice and Ordeal's reference agent, at a ttl of 10 s (before -> after)",
                assessment.reference()))
        .filter(table -> !table.rows.isEmpty())
        .toList();
  }

  private Table changed(String title, List<FailureResult> results) {
    return new Table(
        title,
        results.stream()
            .map(result -> {
              List<String> after = cells(result);
              List<String> before = cells(assessment.result(result.failure()).orElse(result));
              return new Row(
                  result,
                  IntStream.range(0, after.size())
                      .mapToObj(i ->
                          i == after.size() - 1 || before.get(i).equals(after.get(i))
                              ? after.get(i)
                              : before.get(i) + " -> " + after.get(i))
                      .toList());
            })
            .toList());
  }

  /** In the order of {@link #COLUMNS}. */
  public static List<String> cells(FailureResult result) {
    Function<Boolean, String> answer = yes -> yes ? "yes" : "no";
    String harms =
        result.harms().stream()
            .map(harm -> harm.word().replace('-', ' '))
            .collect(Collectors.joining(", "));
    return List.of(
        result.failure().word(),
        result.has(Harm.NO_WRITES) ? "until repair" : result.outageText().orElse(UNKNOWN),
        result.worstCase().map(Timings::text).orElse("-"),
        result
            .lostWrites()
            .map(count -> atLeast(result.lostWritesAtLeast().orElse(false)) + count)
            .orElse(UNKNOWN),
        result.twoPrimaries().map(answer).orElse(UNKNOWN),
        result.recovered().map(answer).orElse(UNKNOWN),
        result.outcome() == Outcome.INCONCLUSIVE
            ? "inconclusive"
            : !harms.isEmpty() ? harms : result.outcome() == Outcome.PASS ? "ok" : "failed");
  }

  /** What the advice was measured to cost. */
  public List<String> sideEffects() {
    List<String> lines = new ArrayList<>();
    Finding.in(assessment.advised()).stream()
        .filter(finding ->
            finding.harm() != Harm.AT_RISK && !Finding.in(assessment.results()).contains(finding))
        .forEach(finding ->
            lines.add(
                "Seen only with the advice: when %s, %s."
                    .formatted(finding.failure().title(), finding.harm().clause())));
    commitTime(assessment.results())
        .ifPresent(before ->
            commitTime(assessment.advised())
                .ifPresent(after ->
                    lines.add(
                        String.format(
                            Locale.ROOT,
                            "A commit took %.1f ms before and %.1f ms with the advice, without real"
                                + " disks and networks.",
                            before * 1e3,
                            after * 1e3))));
    return lines;
  }

  private static OptionalDouble commitTime(List<FailureResult> results) {
    return results.stream()
        .flatMap(each -> each.commitTime().stream())
        .mapToDouble(time -> time)
        .average();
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
        .map(each -> "Not run: %s (%s).".formatted(each.getValue(), each.getKey()))
        .toList();
  }

  public List<String> limits() {
    List<String> lines = new ArrayList<>();
    lines.add(
        "Each row is one run, and so a sample. The worst case follows from the settings; the crash"
            + " recovery and replay of a busy database add to it.");
    lines.addAll(skipped());
    String untested =
        assessment.results().stream()
            .flatMap(each -> each.notTested().stream())
            .distinct()
            .collect(Collectors.joining("; "));
    if (!untested.isEmpty()) {
      lines.add("Not tested: " + untested + ".");
    }
    tables().stream()
        .flatMap(table -> table.rows.stream())
        .map(Row::result)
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
