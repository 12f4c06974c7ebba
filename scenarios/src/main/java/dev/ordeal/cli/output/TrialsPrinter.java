package dev.ordeal.cli.output;

import com.github.freva.asciitable.AsciiTable;
import com.github.freva.asciitable.Column;
import com.github.freva.asciitable.ColumnData;
import com.github.freva.asciitable.HorizontalAlign;
import dev.ordeal.terminal.TextTable;
import dev.ordeal.trials.FigureSummary;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.TrialSetSummary;
import dev.ordeal.world.DurationText;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Prints the summary of trials. */
public final class TrialsPrinter {
  private final PrintWriter out;

  public TrialsPrinter(PrintWriter out) {
    this.out = out;
  }

  /** One figure of one set; scenario and agent are named in the first row of a set only. */
  private record Row(String scenario, String agent, FigureSummary figure) {}

  public void print(List<FinishedTrial> all) {
    List<TrialSetSummary> summaries = TrialSetSummary.each(all);
    List<Row> rows = rows(summaries);
    out.println();
    if (!rows.isEmpty()) {
      out.println(table(rows));
    }
    summaries.forEach(summary -> out.println(TrialText.outcomes(summary)));
    TrialText.again(all).forEach(out::println);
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
    return TextTable.of(
        AsciiTable.BASIC_ASCII_NO_DATA_SEPARATORS,
        rows,
        List.of(
            column("scenario", HorizontalAlign.LEFT, Row::scenario),
            column("agent", HorizontalAlign.LEFT, Row::agent),
            column("time", HorizontalAlign.LEFT, row -> row.figure().figure()),
            column("trials", HorizontalAlign.RIGHT, row -> Integer.toString(row.figure().trials())),
            column("minimum", HorizontalAlign.RIGHT, row -> seconds(row.figure().min())),
            column("median", HorizontalAlign.RIGHT, row -> seconds(row.figure().median())),
            column("maximum", HorizontalAlign.RIGHT, row -> seconds(row.figure().max()))));
  }

  private static String seconds(double value) {
    return DurationText.seconds(Math.round(value * 1e9));
  }

  private static ColumnData<Row> column(
      String header, HorizontalAlign align, Function<Row, String> cell) {
    return new Column().header(header).headerAlign(align).dataAlign(align).with(cell);
  }
}
