package dev.ordeal.checks;

import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The order statistics of one figure over several runs. Each is a lower bound if it would change
 * with a greater value in a run that has only a lower bound.
 */
public final class FigureStatistics {
  private final Figure first;
  private final double[] least;
  private final double[] most;

  /**
   * @param figures at least one, and each with a value
   */
  public FigureStatistics(List<Figure> figures) {
    first = figures.getFirst();
    least = figures.stream().mapToDouble(Figure::value).sorted().toArray();
    most =
        figures.stream()
            .mapToDouble(each -> each.isLowerBound() ? Double.POSITIVE_INFINITY : each.value())
            .sorted()
            .toArray();
  }

  public int count() {
    return least.length;
  }

  public Figure min() {
    return of(sorted -> sorted[0]);
  }

  public Figure median() {
    return of(sorted -> (sorted[(count() - 1) / 2] + sorted[count() / 2]) / 2);
  }

  public Figure max() {
    return of(sorted -> sorted[count() - 1]);
  }

  /** The least that the value of this rank can be; ranks ascend from 1. */
  public double least(int rank) {
    return least[rank - 1];
  }

  /** The most that the value of this rank can be; infinite if there is no limit. */
  public double most(int rank) {
    return most[rank - 1];
  }

  /** Whether the true value of this rank may be greater. */
  public boolean isLowerBound(int rank) {
    return most(rank) > least(rank);
  }

  private Figure of(ToDoubleFunction<double[]> statistic) {
    double value = statistic.applyAsDouble(least);
    var figure = new Figure(first.name(), value, first.unit());
    return statistic.applyAsDouble(most) > value ? figure.asLowerBound() : figure;
  }
}
