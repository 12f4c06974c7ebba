package dev.ordeal.cli.output;

import com.github.freva.asciitable.AsciiTable;
import com.github.freva.asciitable.Column;
import com.github.freva.asciitable.ColumnData;
import com.github.freva.asciitable.HorizontalAlign;
import dev.ordeal.terminal.TextTable;
import dev.ordeal.trials.FigureSummary;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.TrialSetSummary;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Prints the times of several agents, or of one in containers and simulation, side by side, with
 * the ratio of each to the first.
 */
public final class ComparisonPrinter {
  private final PrintWriter out;

  public ComparisonPrinter(PrintWriter out) {
    this.out = out;
  }

  /**
   * One measured time of one scenario.
   *
   * @param byPlayer in the order of the agents; empty if no trial of an agent measured it
   */
  private record Row(String scenario, String figure, List<Optional<FigureSummary>> byPlayer) {}

  public void print(List<FinishedTrial> all) {
    List<TrialSetSummary> summaries = TrialSetSummary.each(all);
    List<String> players =
        summaries.stream().map(summary -> summary.set().label()).distinct().toList();
    List<Row> rows = rows(summaries, players);
    out.println();
    if (!rows.isEmpty()) {
      out.println("minimum / median / maximum (trials)");
      out.println(table(rows, players));
    }
    summaries.forEach(summary -> out.println(TrialText.outcomes(summary)));
    TrialText.again(all).forEach(out::println);
  }

  private static List<Row> rows(List<TrialSetSummary> summaries, List<String> players) {
    List<Row> rows = new ArrayList<>();
    for (String scenario : summaries.stream().map(each -> each.set().name()).distinct().toList()) {
      List<TrialSetSummary> those =
          summaries.stream().filter(each -> each.set().name().equals(scenario)).toList();
      List<String> figures =
          those.stream()
              .flatMap(ComparisonPrinter::times)
              .map(FigureSummary::figure)
              .distinct()
              .toList();
      String named = scenario;
      for (String figure : figures) {
        rows.add(
            new Row(
                named,
                figure,
                players.stream().map(player -> find(those, player, figure)).toList()));
        named = "";
      }
    }
    return rows;
  }

  private static Optional<FigureSummary> find(
      List<TrialSetSummary> summaries, String player, String figure) {
    return summaries.stream()
        .filter(summary -> summary.set().label().equals(player))
        .flatMap(ComparisonPrinter::times)
        .filter(each -> each.figure().equals(figure))
        .findFirst();
  }

  private static Stream<FigureSummary> times(TrialSetSummary summary) {
    return summary.figures().stream().filter(figure -> figure.unit().equals(TrialText.SECONDS));
  }

  private static String table(List<Row> rows, List<String> players) {
    List<ColumnData<Row>> columns = new ArrayList<>();
    columns.add(
        new Column().header("scenario").dataAlign(HorizontalAlign.LEFT).with(Row::scenario));
    columns.add(new Column().header("time").dataAlign(HorizontalAlign.LEFT).with(Row::figure));
    for (int i = 0; i < players.size(); i++) {
      int agent = i;
      columns.add(
          new Column()
              .header(players.get(i))
              .with(row -> row.byPlayer().get(agent).map(ComparisonPrinter::words).orElse("-")));
      if (i > 0) {
        columns.add(new Column().header("ratio").with(row -> ratio(row, agent)));
      }
    }
    return TextTable.of(AsciiTable.BASIC_ASCII_NO_DATA_SEPARATORS, rows, columns);
  }

  private static String words(FigureSummary figure) {
    return String.format(
        Locale.ROOT,
        "%.3f / %.3f / %.3f s (%d)",
        figure.min(),
        figure.median(),
        figure.max(),
        figure.trials());
  }

  /** The median of another agent divided by that of the first. */
  private static String ratio(Row row, int agent) {
    Optional<FigureSummary> baseline =
        row.byPlayer().getFirst().filter(first -> first.median() > 0);
    Optional<FigureSummary> other = row.byPlayer().get(agent);
    return baseline.isPresent() && other.isPresent()
        ? String.format(Locale.ROOT, "%.1f", other.get().median() / baseline.get().median())
        : "";
  }
}
