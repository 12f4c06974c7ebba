package dev.ordeal.certify;

import dev.ordeal.certificate.Quantile;
import dev.ordeal.checks.FigureStatistics;
import java.util.Optional;
import java.util.OptionalDouble;
import org.apache.commons.statistics.distribution.BinomialDistribution;

/**
 * Quantiles with confidence limits that hold for every distribution: both are order statistics.
 * Each limit is one-sided, so that the upper limit of a promised share is within the bound of a
 * promise that is shown.
 */
final class Quantiles {
  private Quantiles() {}

  /**
   * @param share from 0 to 1: 0.5 for the median
   */
  static Quantile of(FigureStatistics all, double share, double confidence) {
    int count = all.count();
    var below = BinomialDistribution.of(count, share);
    double error = 1 - confidence + SamplingPlan.ROUNDING;
    // The quantile lies below value number k (from 1) only if fewer than k values are below it.
    int lower = 0;
    while (lower < count && below.cumulativeProbability(lower) <= error) {
      lower++;
    }
    int upper = count + 1;
    while (upper > 1 && below.survivalProbability(upper - 2) <= error) {
      upper--;
    }
    int middle = Math.max(1, (int) Math.ceil(share * count - 1e-9));
    return new Quantile(
        share,
        all.least(middle),
        lower == 0 ? OptionalDouble.empty() : OptionalDouble.of(all.least(lower)),
        upper > count || Double.isInfinite(all.most(upper))
            ? OptionalDouble.empty()
            : OptionalDouble.of(all.most(upper)),
        Optional.of(true).filter(_ -> all.isLowerBound(middle)));
  }
}
