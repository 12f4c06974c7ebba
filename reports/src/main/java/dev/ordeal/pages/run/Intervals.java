package dev.ordeal.pages.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;

/**
 * Divides a run into intervals: short ones in the part that readers see first, longer ones around
 * it, so that the page of a long run stays small.
 */
final class Intervals {
  private static final int SHORT_ONES = 240;
  private static final int LONG_ONES = 1500;
  private static final double SHORTEST = 0.01;

  /** Of the times in a page. */
  private static final double PRECISION = 1e-4;

  /** In each interval so many operations are expected; with fewer the rate would seem to swing. */
  private static final double LEAST_OPERATIONS = 4;

  private Intervals() {}

  /**
   * The ends of all intervals, in seconds. The outage has intervals of its own, so that no write
   * seems to succeed in it.
   *
   * @param from the beginning of the part that readers see first
   * @param perSecond the usual number of operations per second
   */
  static double[] edges(
      double end,
      double from,
      double to,
      double perSecond,
      Optional<TimelineData.OutageTimes> outage) {
    double least = Math.max(SHORTEST, LEAST_OPERATIONS / Math.max(1, perSecond));
    double fine = Math.max(least, (to - from) / SHORT_ONES);
    double coarse = Math.max(fine, end / LONG_ONES);
    DoubleStream ofOutage =
        outage.stream()
            .filter(times -> times.to() - times.from() >= least)
            .flatMapToDouble(
                times -> DoubleStream.of(times.from() + PRECISION, times.to() - PRECISION));
    double[] fixed =
        DoubleStream.concat(DoubleStream.of(0, from, to, Math.max(end, to)), ofOutage)
            .sorted()
            .toArray();
    List<Double> edges = new ArrayList<>();
    for (int i = 1; i < fixed.length; i++) {
      add(edges, fixed[i - 1], fixed[i], from <= fixed[i - 1] && fixed[i] <= to ? fine : coarse);
    }
    edges.add(fixed[fixed.length - 1]);
    return edges.stream().mapToDouble(edge -> Math.round(edge * 1e4) / 1e4).distinct().toArray();
  }

  private static void add(List<Double> edges, double from, double to, double length) {
    int count = (int) Math.ceil((to - from) / length);
    for (int i = 0; i < count; i++) {
      edges.add(from + (to - from) * i / count);
    }
  }
}
