package dev.ordeal.assess;

import dev.ordeal.assess.failures.FailureResult;
import dev.ordeal.assess.failures.Forecast;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.Timings;
import dev.ordeal.checks.Outcome;
import dev.ordeal.evidence.RunFolder;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The tables of an assessment, which the terminal, the page and the Markdown share. */
public record AssessmentTables(Assessment assessment) {
  private static final List<String> COLUMNS =
      List.of(
          "failure",
          "without writes",
          "worst case",
          "lost writes",
          "two primaries",
          "recovers",
          "result");
  private static final String UNKNOWN = "unknown";
  private static final String UNTIL_REPAIR = "until repair";

  public record Table(String title, List<String> columns, List<Row> rows) {}

  /**
   * @param label the first cell in words
   * @param link the page behind the row, relative to the folder of the assessment
   * @param hasWarning whether it shows a harm, even one that the objective allows
   */
  public record Row(
      List<String> cells,
      String label,
      Optional<String> link,
      Outcome outcome,
      boolean hasWarning) {}

  /** What the settings predict; none for an old assessment, or if they predict nothing. */
  public List<Table> predicted() {
    return assessment.review().stream()
        .filter(review -> !review.asIs().isEmpty())
        .map(review ->
            new Table(
                "What the settings predict",
                List.of("failure", "worst case", "result", "with the advice"),
                IntStream.range(0, review.asIs().size())
                    .mapToObj(i -> row(review.asIs().get(i), review.advised().get(i)))
                    .toList()))
        .toList();
  }

  private Row row(Forecast now, Forecast advised) {
    boolean misses = now.harms().stream().anyMatch(harm -> harm.misses(assessment.objective()));
    return new Row(
        List.of(
            now.failure().word(),
            worstCase(now),
            prediction(now),
            advised.equals(now)
                ? "the same"
                : advised.worstCase().map(time -> Timings.text(time) + ", ").orElse("")
                    + prediction(advised)),
        now.failure().title(),
        Optional.empty(),
        misses ? Outcome.FAIL : now.unknown().isEmpty() ? Outcome.PASS : Outcome.INCONCLUSIVE,
        !now.harms().isEmpty());
  }

  /** Without a bound, the settings show only that no rule objects. */
  private static String prediction(Forecast forecast) {
    return !forecast.harms().isEmpty()
        ? words(forecast.harms())
        : !forecast.unknown().isEmpty()
            ? UNKNOWN
            : forecast.worstCase().isPresent() ? "ok" : "no harm found";
  }

  static String worstCase(Forecast forecast) {
    return forecast.harms().contains(Harm.NO_WRITES)
        ? UNTIL_REPAIR
        : forecast.worstCase().map(Timings::text).orElse("-");
  }

  /** The runs, and the earlier assessments. */
  public List<Table> measured() {
    return Stream.of(
            new Table(
                "The cluster as it is",
                COLUMNS,
                assessment.results().stream().map(each -> row(each, cells(each))).toList()),
            changed("With all advice, on a copy (before -> after)", assessment.advised()),
            changed(
                "With the advice and Ordeal's reference agent, at a ttl of 10 s (before -> after)",
                assessment.reference()),
            history())
        .filter(table -> !table.rows.isEmpty())
        .toList();
  }

  private Table history() {
    return new Table(
        "Earlier assessments of this cluster",
        List.of("date", "longest measured outage", "verdict"),
        assessment.series().stream()
            .flatMap(series -> series.earlier().stream())
            .map(each ->
                new Row(
                    List.of(
                        AssessmentSummary.date(each.date()), each.worstOutage(), each.headline()),
                    AssessmentSummary.date(each.date()),
                    Optional.of(each.folder() + "/" + AssessmentFiles.PAGE),
                    each.outcome(),
                    false))
            .toList());
  }

  private static Row row(FailureResult result, List<String> cells) {
    return new Row(
        cells,
        result.failure().title(),
        Optional.of(result.run() + "/" + RunFolder.PAGE),
        result.outcome(),
        !result.harms().isEmpty() || result.lostWrites().orElse(0L) > 0);
  }

  private Table changed(String title, List<FailureResult> results) {
    return new Table(
        title,
        COLUMNS,
        results.stream()
            .map(result -> {
              List<String> after = cells(result);
              List<String> before = cells(assessment.result(result.failure()).orElse(result));
              return row(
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

  /** The row of a run. */
  public static List<String> cells(FailureResult result) {
    Function<Boolean, String> answer = yes -> yes ? "yes" : "no";
    boolean isUntested = result.gap().equals(Optional.of(FailureResult.Gap.UNAPPLIED_SETTING));
    return List.of(
        result.failure().word(),
        outage(result),
        result.worstCase().map(Timings::text).orElse("-"),
        lostWrites(result),
        result.twoPrimaries().map(answer).orElse(UNKNOWN),
        result.recovered().map(answer).orElse(UNKNOWN),
        result.outcome() == Outcome.INCONCLUSIVE
            ? isUntested ? "not tested" : "inconclusive"
            : !result.harms().isEmpty()
                ? words(result.harms())
                : result.outcome() == Outcome.PASS ? "ok" : "failed");
  }

  public static String outage(FailureResult result) {
    return result.has(Harm.NO_WRITES) ? UNTIL_REPAIR : result.outageText().orElse(UNKNOWN);
  }

  public static String lostWrites(FailureResult result) {
    return result
        .lostWrites()
        .map(count -> (result.lostWritesAtLeast().orElse(false) ? "at least " : "") + count)
        .orElse(UNKNOWN);
  }

  private static String words(List<Harm> harms) {
    return harms.stream()
        .map(harm -> harm.word().replace('-', ' '))
        .collect(Collectors.joining(", "));
  }
}
