package dev.ordeal.cli.output;

import dev.ordeal.assess.Assessment;
import dev.ordeal.assess.AssessmentFiles;
import dev.ordeal.assess.AssessmentText;
import dev.ordeal.assess.Assessor;
import dev.ordeal.assess.advice.Weakness;
import dev.ordeal.assess.failures.FailureResult;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.terminal.SignalHandler;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.terminal.TextTable;
import dev.ordeal.trials.ShellCommand;
import dev.ordeal.trials.TrialSeries;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;

/** Prints the progress and the result of an assessment. */
public record AssessmentPrinter(PrintWriter out) implements Assessor.Progress {
  public void printPlan(Assessment assessment) {
    line("cluster: " + assessment.tested().cluster());
    assessment.tested().assumptions().forEach(each -> line("assumed: " + each));
    assessment.tested().notes().forEach(each -> line("note: " + each));
    new AssessmentText(assessment, List.of()).skipped().forEach(this::line);
  }

  @Override
  public void stage(String title) {
    line("");
    line(title + ":");
  }

  @Override
  public void begins(StandardFailure failure, int number, int of, double secondsLeft) {
    line(
        "%d/%d %s (about %d min left)"
            .formatted(number, of, failure.title(), Math.max(1, Math.round(secondsLeft / 60))));
  }

  @Override
  public void ended(FailureResult result) {
    List<String> cells = AssessmentText.cells(result);
    line(
        result
            .reasonToSkip()
            .map("    does not apply: "::concat)
            .orElse(
                "    %s; without writes: %s, lost writes: %s"
                    .formatted(cells.getLast(), cells.get(1), cells.get(3))));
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
    for (AssessmentText.Table table : text.tables()) {
      stage(table.title());
      out.println(
          TextTable.bordered(
              table.rows(),
              IntStream.range(0, AssessmentText.COLUMNS.size())
                  .mapToObj(i ->
                      TextTable.<AssessmentText.Row>text(
                          AssessmentText.COLUMNS.get(i), row -> row.cells().get(i)))
                  .toList()));
    }
    text.sideEffects().forEach(this::line);
    text.limits().forEach(this::line);
    int number = 0;
    for (Weakness weakness : text.assessment().weaknesses()) {
      line("");
      line(++number + ". " + weakness.sentence());
      weakness
          .advice()
          .ifPresent(advice -> {
            line("   " + advice.change() + " " + weakness.proof());
            if (!advice.price().isEmpty()) {
              line("   Price: " + advice.price());
            }
          });
      (weakness.diff() + weakness.command())
          .lines()
          .forEach(code -> line("     " + code.replace('\t', ' ')));
    }
    line("");

    line("page: " + folder.resolve(AssessmentFiles.PAGE));
    Optional.of(folder.resolve(AssessmentFiles.PATCH))
        .filter(Files::exists)
        .ifPresent(file -> line("all changes: " + file));
    Optional.of(folder.resolve(AssessmentFiles.OBJECTIVE))
        .filter(Files::exists)
        .ifPresent(file ->
            line(
                "for a certificate, review the objective and run: "
                    + ShellCommand.of("certify", file.toString())));
    text.comparison().forEach(this::line);
    line(text.headline() + ".");
  }

  private void line(String text) {
    out.println(TerminalText.lines(text));
    out.flush();
  }
}
