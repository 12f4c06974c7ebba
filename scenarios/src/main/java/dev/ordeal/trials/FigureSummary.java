package dev.ordeal.trials;

import dev.ordeal.checks.Figure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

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
    return new FigureSummary(
        key.promise,
        key.figure,
        key.unit,
        found.size(),
        statistic(found, sorted -> sorted[0]),
        statistic(
            found, sorted -> (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2),
        statistic(found, sorted -> sorted[sorted.length - 1]));
  }

  private static Figure statistic(List<Figure> found, ToDoubleFunction<double[]> ofSorted) {
    double least =
        ofSorted.applyAsDouble(found.stream().mapToDouble(Figure::value).sorted().toArray());
    double most =
        ofSorted.applyAsDouble(
            found.stream()
                .mapToDouble(each -> each.isLowerBound() ? Double.POSITIVE_INFINITY : each.value())
                .sorted()
                .toArray());
    var figure = new Figure(found.getFirst().name(), least, found.getFirst().unit());
    return most > least ? figure.asLowerBound() : figure;
  }

  private record Key(String promise, String figure, String unit) {}
}
