package dev.ordeal.cli.output;

import com.github.freva.asciitable.AsciiTable;
import com.github.freva.asciitable.Column;
import com.github.freva.asciitable.ColumnData;
import com.github.freva.asciitable.HorizontalAlign;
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
import java.util.function.Function;

/** Prints the verdicts of several scenarios that were played once each. */
public final class RunsPrinter {
  /** Readers want this time even where it is as promised. */
  private static final String MAIN_PROMISE = "writes-out";

  private static final String STORY = "story";

  private final PrintWriter out;

  public RunsPrinter(PrintWriter out) {
    this.out = out;
  }

  /** One promise; the scenario is named in its first row only. */
  private record Row(String scenario, VerdictTable.Row promise) {}

  /**
   * @param skipped how many scenarios could not be played on the environment
   * @param folder the folder of the run folders
   */
  public void print(List<FinishedTrial> all, int skipped, Path folder) {
    List<Row> rows = all.stream().flatMap(played -> rows(played).stream()).toList();
    out.println();
    if (!rows.isEmpty()) {
      out.println(
          TextTable.of(
              AsciiTable.BASIC_ASCII_NO_DATA_SEPARATORS,
              rows,
              List.of(
                  column("scenario", Row::scenario),
                  column("promise", row -> row.promise().promise()),
                  column("promised", row -> row.promise().bound()),
                  column("verdict", row -> row.promise().outcome().text()),
                  column("measured", row -> measured(row.promise())))));
    }
    TrialText.again(all).forEach(out::println);
    List<String> counts = new ArrayList<>();
    for (Outcome outcome : Outcome.values()) {
      count(counts, played(all, outcome), outcome.text());
    }
    count(counts, all.stream().filter(each -> each.judgement().isEmpty()).count(), "failed to run");
    count(counts, skipped, "skipped, for the reasons above");
    out.println("%s. All verdicts: %s".formatted(String.join(", ", counts), page(folder)));
    out.flush();
  }

  private static Path page(Path folder) {
    return folder.resolve(RunFolder.PAGE);
  }

  private static long played(List<FinishedTrial> all, Outcome outcome) {
    return all.stream()
        .flatMap(played -> played.judgement().stream())
        .filter(judgement -> judgement.outcome() == outcome)
        .count();
  }

  private static void count(List<String> counts, long number, String words) {
    if (number > 0) {
      counts.add(number + " " + words);
    }
  }

  /**
   * The promises that did not hold, and the time without writes; else the first promise. Where the
   * story was not played as written, that is why others are inconclusive.
   */
  private static List<Row> rows(FinishedTrial trial) {
    List<VerdictTable.Row> promises =
        trial.judgement().stream()
            .flatMap(judgement -> VerdictTable.of(judgement.verdicts()).rows().stream())
            .toList();
    boolean hasRun =
        promises.stream()
            .noneMatch(row -> row.promise().equals(STORY) && row.outcome() == Outcome.INCONCLUSIVE);
    List<VerdictTable.Row> shown =
        promises.stream()
            .filter(row ->
                switch (row.outcome()) {
                  case PASS -> row.promise().equals(MAIN_PROMISE);
                  case INCONCLUSIVE -> hasRun || row.promise().equals(STORY);
                  case FAIL -> true;
                })
            .toList();
    List<Row> rows = new ArrayList<>();
    for (VerdictTable.Row row : shown.isEmpty() ? promises.stream().limit(1).toList() : shown) {
      rows.add(new Row(rows.isEmpty() ? trial.set().name() : "", row));
    }
    return rows;
  }

  /** What is no figure, such as a step that could not be done, is told in words. */
  private static String measured(VerdictTable.Row promise) {
    return promise.measured().isEmpty() ? TerminalText.line(promise.words()) : promise.measured();
  }

  private static ColumnData<Row> column(String header, Function<Row, String> cell) {
    return new Column()
        .header(header)
        .headerAlign(HorizontalAlign.LEFT)
        .dataAlign(HorizontalAlign.LEFT)
        .with(cell);
  }
}
