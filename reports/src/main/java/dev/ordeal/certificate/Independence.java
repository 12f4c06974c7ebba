package dev.ordeal.certificate;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A statistical test of the assumption behind a certificate's confidence: that its trials do not
 * depend on each other. It uses Spearman's rank correlation of each measured value with the next
 * one. For independent trials that is about normally distributed, with a variance of 1 / (pairs -
 * 1). The test is one-sided, since it is a positive correlation that makes a confidence too high.
 *
 * @param subject the promise and its scenario
 * @param pairs the number of pairs of successive values
 * @param correlation empty if there are too few pairs, or the values do not vary
 */
public record Independence(String subject, int pairs, OptionalDouble correlation, Level level) {
  /** With fewer pairs the normal distribution is a poor approximation. */
  private static final int MIN_PAIRS = 10;

  /** The share of independent series that the test rejects. */
  public enum Level {
    /** Before version 4 of the certificate, where a rejection was only a warning. */
    WARNING("5 %", 1.645, "the confidence may be lower than stated"),
    /** A rejection costs a whole certification, so chance must rarely cause one. */
    DECISIVE(
        "0.1 %",
        3.090,
        "they cannot show the promise; certify again on an idle machine, without --same-cluster");

    private final String share;
    private final double normalQuantile;
    private final String consequence;

    Level(String share, double normalQuantile, String consequence) {
      this.share = share;
      this.normalQuantile = normalQuantile;
      this.consequence = consequence;
    }
  }

  /** A test for each objective that has a distribution. */
  public static List<Independence> of(Certification certification) {
    return certification.objectives().stream()
        .filter(objective -> objective.distribution().isPresent())
        .map(objective -> of(objective.promise(), certification))
        .toList();
  }

  static Independence of(Promise promise, Certification certification) {
    return of(
        promise,
        certification.trials(),
        certification.hasCertainty() ? Level.DECISIVE : Level.WARNING);
  }

  public static Independence of(Promise promise, List<TrialRecord> trials, Level level) {
    return of(promise.name() + " in " + promise.scenario(), promise.valuesIn(trials), level);
  }

  /**
   * @param values in the order of their trials
   */
  static Independence of(String subject, double[] values, Level level) {
    int pairs = Math.max(0, values.length - 1);
    if (pairs < MIN_PAIRS) {
      return new Independence(subject, pairs, OptionalDouble.empty(), level);
    }
    double[] earlier = centeredRanks(Arrays.copyOfRange(values, 0, pairs));
    double[] later = centeredRanks(Arrays.copyOfRange(values, 1, pairs + 1));
    double scale = Math.sqrt(product(earlier, earlier) * product(later, later));
    return new Independence(
        subject,
        pairs,
        scale == 0 ? OptionalDouble.empty() : OptionalDouble.of(product(earlier, later) / scale),
        level);
  }

  /** Equal values share the mean of their ranks. */
  private static double[] centeredRanks(double[] values) {
    var counts = new TreeMap<Double, Integer>();
    Arrays.stream(values).forEach(value -> counts.merge(value, 1, Integer::sum));
    var ranks = new TreeMap<Double, Double>();
    int below = 0;
    for (Map.Entry<Double, Integer> equal : counts.entrySet()) {
      ranks.put(equal.getKey(), below + (equal.getValue() - values.length) / 2.0);
      below += equal.getValue();
    }
    return Arrays.stream(values).map(value -> Objects.requireNonNull(ranks.get(value))).toArray();
  }

  private static double product(double[] one, double[] other) {
    return IntStream.range(0, one.length).mapToDouble(i -> one[i] * other[i]).sum();
  }

  /** The correlation that independent trials exceed only as often as the level says. */
  private double limit() {
    return level.normalQuantile / Math.sqrt(pairs - 1);
  }

  /** Whether successive trials are more alike than chance explains. */
  public boolean isRejected() {
    return correlation.isPresent() && correlation.getAsDouble() > limit();
  }

  public String text() {
    if (correlation.isEmpty()) {
      return "not tested for %s: %s"
          .formatted(
              subject,
              pairs < MIN_PAIRS
                  ? "that needs %s measured values".formatted(MIN_PAIRS + 1)
                  : "the values do not vary");
    }
    return String.format(
        Locale.ROOT,
        "%s for %s: successive trials have a rank correlation of %.2f (upper limit at the %s level:"
            + " %.2f)%s",
        isRejected() ? "rejected" : "not rejected",
        subject,
        correlation.getAsDouble(),
        level.share,
        limit(),
        isRejected() ? ", so " + level.consequence : "");
  }
}
