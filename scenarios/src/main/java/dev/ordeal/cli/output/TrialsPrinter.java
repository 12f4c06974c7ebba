package dev.ordeal.cli.output;

import static dev.ordeal.terminal.TextTable.number;
import static dev.ordeal.terminal.TextTable.text;

import dev.ordeal.evidence.RunFolder;
import dev.ordeal.terminal.TextTable;
import dev.ordeal.trials.FigureSummary;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.TrialSetSummary;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Prints the summary of trials. */
public record TrialsPrinter(PrintWriter out) {

  /** One figure of one set; scenario and agent are named in the first row of a set only. */
  private record Row(String scenario, String agent, FigureSummary figure) {}

  /** For trials without a current page. */
  public void print(List<FinishedTrial> all) {
    print(all, Optional.empty());
  }

  /** For trials whose page was written into {@code folder}. */
  public void print(List<FinishedTrial> all, Path folder) {
    print(all, Optional.of(folder.resolve(RunFolder.PAGE)));
  }

  private void print(List<FinishedTrial> all, Optional<Path> page) {
    List<TrialSetSummary> summaries = TrialSetSummary.each(all);
    List<Row> rows = rows(summaries);
    SafetyPrinter.print(out, all);
    out.println();
    if (!rows.isEmpty()) {
      out.println(table(rows));
    }
    TrialText.printEnd(out, all, page);
  }

  private static List<Row> rows(List<TrialSetSummary> summaries) {
    List<Row> rows = new ArrayList<>();
    for (TrialSetSummary summary : summaries) {
      String scenario = summary.set().name();
      String agent = summary.set().label();
      for (FigureSummary figure : summary.figures()) {
        if (figure.unit().equals(TrialText.SECONDS)) {
          rows.add(new Row(scenario, agent, figure));
          scenario = "";
          agent = "";
        }
      }
    }
    return rows;
  }

  private static String table(List<Row> rows) {
    return TextTable.bordered(
        rows,
        List.of(
            text("scenario", Row::scenario),
            text("agent", Row::agent),
            text("time", row -> row.figure().figure()),
            number("trials", row -> Integer.toString(row.figure().trials())),
            number("minimum", row -> TrialText.seconds(row.figure().min())),
            number("median", row -> TrialText.seconds(row.figure().median())),
            number("maximum", row -> TrialText.seconds(row.figure().max()))));
  }
}
