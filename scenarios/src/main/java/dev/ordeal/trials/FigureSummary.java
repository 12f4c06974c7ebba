package dev.ordeal.trials;

import dev.ordeal.checks.Figure;
import dev.ordeal.checks.FigureStatistics;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Minimum, median and maximum of one figure over several trials of a scenario. Each of them is a
 * lower bound if it would change with a greater value in a trial that has only a lower bound.
 *
 * @param trials counts only those in which the figure was measured
 */
public record FigureSummary(
    String promise, String figure, String unit, int trials, Figure min, Figure median, Figure max) {

  /** The figures of all trials, in order of first occurrence. */
  public static List<FigureSummary> of(List<List<Measured>> trials) {
    Map<Key, List<Figure>> values = new LinkedHashMap<>();
    trials.stream()
        .flatMap(List::stream)
        .filter(each -> each.figure().hasValue())
        .forEach(each ->
            values
                .computeIfAbsent(
                    new Key(each.promise(), each.figure().name(), each.figure().unit()),
                    _ -> new ArrayList<>())
                .add(each.figure()));
    return values.entrySet().stream()
        .map(entry -> summarize(entry.getKey(), entry.getValue()))
        .toList();
  }

  /** A figure of one trial, with the promise that it belongs to. */
  public record Measured(String promise, Figure figure) {}

  private static FigureSummary summarize(Key key, List<Figure> found) {
    var all = new FigureStatistics(found);
    return new FigureSummary(
        key.promise, key.figure, key.unit, all.count(), all.min(), all.median(), all.max());
  }

  private record Key(String promise, String figure, String unit) {}
}
