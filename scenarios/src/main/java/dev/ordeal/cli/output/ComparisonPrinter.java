package dev.ordeal.cli.output;

import static dev.ordeal.terminal.TextTable.number;
import static dev.ordeal.terminal.TextTable.text;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import com.github.freva.asciitable.ColumnData;
import dev.ordeal.checks.Figure;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.terminal.TextTable;
import dev.ordeal.trials.FigureSummary;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.TrialSetSummary;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Prints the times of several agents, or of one in containers and simulation, side by side, with
 * the ratio of each to the first. Chosen stores get a row each.
 */
public record ComparisonPrinter(PrintWriter out) {
  /** A shorter time is printed as zero. */
  private static final double LEAST_SECONDS = 0.0005;

  /**
   * One measured time of one scenario on one store.
   *
   * @param byAgent in the order of the agents; empty if no trial of an agent measured it
   */
  private record Row(
      String scenario, String figure, String store, List<Optional<FigureSummary>> byAgent) {}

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
    List<String> agents =
        summaries.stream().map(summary -> summary.set().labelWithoutStore()).distinct().toList();
    List<Row> rows = rows(summaries, agents);
    SafetyPrinter.print(out, all);
    out.println();
    if (!rows.isEmpty()) {
      out.println("minimum / median / maximum (trials)");
      out.println(table(rows, agents));
    }
    TrialText.printEnd(out, all, page);
  }

  private static List<Row> rows(List<TrialSetSummary> summaries, List<String> agents) {
    List<Row> rows = new ArrayList<>();
    for (String scenario : summaries.stream().map(each -> each.set().name()).distinct().toList()) {
      List<TrialSetSummary> ofScenario =
          summaries.stream().filter(each -> each.set().name().equals(scenario)).toList();
      List<String> figures =
          ofScenario.stream()
              .flatMap(ComparisonPrinter::times)
              .map(FigureSummary::figure)
              .distinct()
              .toList();
      Map<String, List<TrialSetSummary>> byStore =
          ofScenario.stream()
              .collect(
                  groupingBy(each -> each.set().store().orElse(""), LinkedHashMap::new, toList()));
      String named = scenario;
      for (String figure : figures) {
        String namedFigure = figure;
        for (var store : byStore.entrySet()) {
          rows.add(
              new Row(
                  named,
                  namedFigure,
                  store.getKey(),
                  agents.stream().map(agent -> find(store.getValue(), agent, figure)).toList()));
          named = "";
          namedFigure = "";
        }
      }
    }
    return rows;
  }

  private static Optional<FigureSummary> find(
      List<TrialSetSummary> summaries, String agent, String figure) {
    return summaries.stream()
        .filter(summary -> summary.set().labelWithoutStore().equals(agent))
        .flatMap(ComparisonPrinter::times)
        .filter(each -> each.figure().equals(figure))
        .findFirst();
  }

  private static Stream<FigureSummary> times(TrialSetSummary summary) {
    return summary.figures().stream().filter(figure -> figure.unit().equals(TrialText.SECONDS));
  }

  private static String table(List<Row> rows, List<String> agents) {
    List<ColumnData<Row>> columns =
        new ArrayList<>(List.of(text("scenario", Row::scenario), text("time", Row::figure)));
    if (rows.stream().anyMatch(row -> !row.store().isEmpty())) {
      columns.add(text("store", Row::store));
    }
    for (int i = 0; i < agents.size(); i++) {
      int agent = i;
      columns.add(
          number(
              agents.get(i),
              row -> row.byAgent().get(agent).map(ComparisonPrinter::spread).orElse("-")));
      if (i > 0) {
        columns.add(number("ratio", row -> ratio(row, agent)));
      }
    }
    return TextTable.bordered(rows, columns);
  }

  private static String spread(FigureSummary figure) {
    return "%s / %s / %s (%d)"
        .formatted(
            TrialText.number(figure.min()),
            TrialText.number(figure.median()),
            TrialText.seconds(figure.max()),
            figure.trials());
  }

  /** The median of another agent divided by that of the first; a dash unless both took any time. */
  private static String ratio(Row row, int agent) {
    return median(row, 0)
        .flatMap(first -> median(row, agent).map(other -> ratio(other, first)))
        .orElse("-");
  }

  private static Optional<Figure> median(Row row, int agent) {
    return row.byAgent()
        .get(agent)
        .map(FigureSummary::median)
        .filter(median -> median.value() >= LEAST_SECONDS);
  }

  /** With two significant digits. A bound is rounded so that it stays true. */
  private static String ratio(Figure dividend, Figure divisor) {
    if (dividend.isLowerBound() && divisor.isLowerBound()) {
      return "unknown";
    }
    RoundingMode rounding =
        dividend.isLowerBound()
            ? RoundingMode.FLOOR
            : divisor.isLowerBound() ? RoundingMode.CEILING : RoundingMode.HALF_UP;
    BigDecimal ratio =
        BigDecimal.valueOf(dividend.value())
            .divide(BigDecimal.valueOf(divisor.value()), new MathContext(2, rounding));
    return (dividend.isLowerBound() ? "at least " : divisor.isLowerBound() ? "at most " : "")
        + ratio.setScale(ratio.scale() + 2 - ratio.precision()).toPlainString();
  }
}
