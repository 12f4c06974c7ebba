package dev.ordeal.checks;

import java.util.List;
import java.util.stream.Collectors;

/** Verdicts as rows of plain text. */
public record VerdictTable(List<Row> rows, Outcome overall) {
  public VerdictTable {
    rows = List.copyOf(rows);
  }

  /**
   * One promise.
   *
   * @param measured the figures, with their units
   * @param words the explanation of the outcome
   */
  public record Row(String promise, String bound, Outcome outcome, String measured, String words) {}

  public static VerdictTable of(List<Verdict> verdicts) {
    return new VerdictTable(
        verdicts.stream()
            .map(
                v -> new Row(v.promise(), v.bound(), v.outcome(), measured(v.figures()), v.words()))
            .toList(),
        Judge.overall(verdicts));
  }

  private static String measured(List<Figure> figures) {
    return figures.stream()
        .filter(VerdictTable::isInformative)
        .map(VerdictTable::text)
        .collect(Collectors.joining(", "));
  }

  /** Writes that were lost at one instant span no time. */
  private static boolean isInformative(Figure figure) {
    return !(figure.name().equals("first to last lost write") && figure.value() < 0.0005);
  }

  /** {@code writes out 3.402 s}. */
  static String text(Figure figure) {
    return figure.label() + " " + figure.text();
  }
}
