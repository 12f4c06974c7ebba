package dev.ordeal.cli.output;

import dev.ordeal.assess.Assessment;
import dev.ordeal.assess.AssessmentFiles;
import dev.ordeal.assess.AssessmentSummary;
import dev.ordeal.assess.AssessmentTables;
import dev.ordeal.assess.AssessmentText;
import dev.ordeal.assess.Assessor;
import dev.ordeal.assess.advice.Weakness;
import dev.ordeal.assess.failures.FailureResult;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.terminal.SignalHandler;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.terminal.TextTable;
import dev.ordeal.trials.ShellCommand;
import dev.ordeal.trials.TrialSeries;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;

/** Prints the review, the progress and the result of an assessment. */
public record AssessmentPrinter(PrintWriter out) implements Assessor.Progress {
  /** What is assessed, and what had to be assumed. */
  public void printSubject(Assessment assessment) {
    line("cluster: " + new AssessmentSummary(assessment).cluster());
    assessment.tested().assumptions().forEach(each -> line("assumed: " + each));
    assessment.tested().notes().forEach(each -> line("note: " + each));
  }

  /** The review that precedes the runs. */
  public void printReview(AssessmentText text) {
    if (text.assessment().review().filter(Assessment.Forecasts::isComplete).isPresent()) {
      text.tables().predicted().forEach(this::table);
    }
    weaknesses(text);
    line("");
    text.skipped().forEach(this::line);
  }

  @Override
  public void stage(String title) {
    line("");
    line(title + ":");
  }

  @Override
  public void begins(StandardFailure failure, int number, int of, Optional<Duration> left) {
    line(
        "%d/%d %s%s"
            .formatted(
                number,
                of,
                failure.title(),
                left.map(time ->
                        " (about %d min left in all)"
                            .formatted(Math.max(1, Math.round(time.toSeconds() / 60.0))))
                    .orElse("")));
  }

  @Override
  public void ended(FailureResult result) {
    line(
        result
            .reasonToSkip()
            .map("    does not apply: "::concat)
            .orElse(
                "    %s; without writes: %s, lost writes: %s"
                    .formatted(
                        AssessmentTables.cells(result).getLast(),
                        AssessmentTables.outage(result),
                        AssessmentTables.lostWrites(result))));
  }

  @Override
  public void interruptibly(TrialSeries series, Runnable work) {
    try (var _ = SignalHandler.install(series::interrupt, series::close)) {
      work.run();
      if (series.isInterrupted()) {
        line("Interrupted; run the same command again to continue.");
        series.close();
        throw new CancellationException();
      }
    }
  }

  public void print(AssessmentText text, Path folder) {
    AssessmentTables tables = text.tables();
    (text.assessment().isReviewOnly() ? tables.predicted() : tables.measured())
        .forEach(this::table);
    text.sideEffects().forEach(this::line);
    text.limits().forEach(this::line);
    weaknesses(text);
    for (AssessmentText.Step step : text.change()) {
      line("");
      line(step.sentence());
      step.code().lines().forEach(code -> line("  " + code.replace('\t', ' ')));
    }
    line("");
    line("page: " + folder.resolve(AssessmentFiles.PAGE));
    Optional.of(folder.resolve(AssessmentFiles.OBJECTIVE))
        .filter(Files::exists)
        .ifPresent(file ->
            line(
                (text.assessment().outcome() == Outcome.FAIL
                        ? "for a certificate, remove the weaknesses, review the objective and run: "
                        : "for a certificate, review the objective and run: ")
                    + ShellCommand.of("certify", file.toString())));
    text.comparison().forEach(this::line);
    line(text.summary().headline() + ".");
  }

  private void table(AssessmentTables.Table table) {
    stage(table.title());
    out.println(
        TextTable.bordered(
            table.rows(),
            IntStream.range(0, table.columns().size())
                .mapToObj(i ->
                    TextTable.<AssessmentTables.Row>text(
                        table.columns().get(i), row -> row.cells().get(i)))
                .toList()));
  }

  private void weaknesses(AssessmentText text) {
    int number = 0;
    for (Weakness weakness : text.assessment().weaknesses()) {
      line("");
      line(
          "%d. %s%s"
              .formatted(
                  ++number,
                  weakness.misses(text.assessment().objective()) ? "" : "Warning: ",
                  weakness.sentence()));
      weakness
          .advice()
          .ifPresent(advice -> {
            line("   " + advice.change() + " " + weakness.proof());
            if (!advice.price().isEmpty()) {
              line("   Price: " + advice.price());
            }
          });
      weakness.source().ifPresent(source -> line("   Rule " + weakness.rule() + ": " + source));
    }
  }

  private void line(String text) {
    out.println(TerminalText.lines(text));
    out.flush();
  }
}
