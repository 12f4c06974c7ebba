package dev.ordeal.cli.output;

import static dev.ordeal.terminal.TextTable.text;

import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.VerdictTable;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.terminal.TextTable;
import dev.ordeal.trials.FinishedTrial;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Prints the verdicts of several scenarios that were run once each. */
public record RunsPrinter(PrintWriter out) {
  /** Shown even if it held, since it is the main result. */
  private static final String MAIN_PROMISE = "writes-out";

  private static final String STORY = "story";

  /** One promise; the scenario is named in its first row only. */
  private record Row(String scenario, VerdictTable.Row promise) {}

  /**
   * Prints the table and a summary line.
   *
   * @param skipped how many scenarios could not be run on the environment
   * @param folder the folder of the run folders
   */
  public void print(List<FinishedTrial> all, int skipped, Path folder) {
    List<Row> rows = all.stream().flatMap(trial -> rows(trial, all.size() == 1).stream()).toList();
    SafetyPrinter.print(out, all);
    out.println();
    if (!rows.isEmpty()) {
      out.println(
          TextTable.bordered(
              rows,
              List.of(
                  text("scenario", Row::scenario),
                  text("promise", row -> row.promise().promise()),
                  text("promised", row -> row.promise().bound()),
                  text("verdict", row -> row.promise().outcome().text()),
                  text("measured", row -> measured(row.promise())))));
    }
    all.forEach(this::explain);
    TrialText.repeatCommands(all).forEach(out::println);
    out.println(
        "%s. All verdicts: %s"
            .formatted(TrialText.total(all, skipped), folder.resolve(RunFolder.PAGE)));
    out.flush();
  }

  /** The explanations that the table does not have. */
  private void explain(FinishedTrial trial) {
    rows(trial, false).stream()
        .map(Row::promise)
        .filter(row -> row.outcome() != Outcome.PASS && !row.measured().isEmpty())
        .forEach(row ->
            out.printf(
                "%s, %s: %s. %s%n",
                trial.set().name(),
                row.promise(),
                row.outcome().text(),
                TerminalText.line(row.words())));
  }

  /**
   * The promises that did not hold, and the time without writes; else the first promise. If the
   * steps did not complete, other inconclusive promises are omitted, since that is their cause.
   *
   * @param isAlone whether it is the only run, as in a drill; then all that held are shown too
   */
  private static List<Row> rows(FinishedTrial trial, boolean isAlone) {
    List<VerdictTable.Row> promises =
        trial.judgement().stream()
            .flatMap(judgement -> VerdictTable.of(judgement.verdicts()).rows().stream())
            .toList();
    boolean stepsCompleted =
        promises.stream()
            .noneMatch(row -> row.promise().equals(STORY) && row.outcome() == Outcome.INCONCLUSIVE);
    List<VerdictTable.Row> shown =
        promises.stream()
            .filter(row ->
                switch (row.outcome()) {
                  case PASS -> isAlone || row.promise().equals(MAIN_PROMISE);
                  case INCONCLUSIVE -> stepsCompleted || row.promise().equals(STORY);
                  case FAIL -> true;
                })
            .toList();
    List<Row> rows = new ArrayList<>();
    for (VerdictTable.Row row : shown.isEmpty() ? promises.stream().limit(1).toList() : shown) {
      rows.add(new Row(rows.isEmpty() ? trial.set().name() : "", row));
    }
    return rows;
  }

  /** Falls back to the explanation if there is no figure, as for a step that failed. */
  private static String measured(VerdictTable.Row promise) {
    return promise.measured().isEmpty() ? TerminalText.line(promise.words()) : promise.measured();
  }
}
