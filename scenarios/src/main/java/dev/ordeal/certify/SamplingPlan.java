package dev.ordeal.certify;

import dev.ordeal.certificate.Certification.Result;
import java.util.Optional;
import org.apache.commons.statistics.distribution.BinomialDistribution;

/**
 * The statistical test of a certification: how many of a fixed number of trials may miss a promise.
 * Both limits follow from the binomial distribution alone, whatever the distribution of the
 * measured times.
 *
 * <p>{@code missesAllowed} is the largest number with which the promise is shown: if it were kept
 * in a smaller share of trials than promised, so few misses would have at most the probability 1 -
 * confidence. {@code missesRefuting} is the smallest number that refutes it: if it were kept in the
 * promised share, so many misses would have at most that probability.
 *
 * @param trials the number of trials, fixed before the first one
 */
public record SamplingPlan(int trials, int missesAllowed, int missesRefuting) {
  /** Probabilities that are equal in decimals may differ by this in binary. */
  static final double ROUNDING = 1e-12;

  /**
   * The limits for {@code trials} trials.
   *
   * @param share the promised share of trials, from 0 to 1
   * @param confidence from 0 to 1
   * @param trials at least {@link #leastTrials} without a miss
   */
  public static SamplingPlan of(double share, double confidence, int trials) {
    var misses = BinomialDistribution.of(trials, 1 - share);
    double error = 1 - confidence + ROUNDING;
    int allowed = -1;
    while (misses.cumulativeProbability(allowed + 1) <= error) {
      allowed++;
    }
    if (allowed < 0) {
      throw new IllegalArgumentException(trials + " trials are too few to show anything");
    }
    int refuting = allowed + 1;
    while (misses.survivalProbability(refuting - 1) > error) {
      refuting++;
    }
    return new SamplingPlan(trials, allowed, refuting);
  }

  /** For a promise that must hold in every trial. */
  public static SamplingPlan everyTrial(int trials) {
    return new SamplingPlan(trials, 0, 1);
  }

  /**
   * The smallest number of trials that shows a promise with up to {@code misses} misses; {@code
   * limit} + 1 if more than {@code limit} are needed.
   */
  public static int leastTrials(double share, double confidence, int misses, int limit) {
    double error = 1 - confidence + ROUNDING;
    int tooFew = misses;
    int enough = limit + 1;
    while (enough - tooFew > 1) {
      int middle = (tooFew + enough) / 2;
      if (BinomialDistribution.of(middle, 1 - share).cumulativeProbability(misses) <= error) {
        enough = middle;
      } else {
        tooFew = middle;
      }
    }
    return enough;
  }

  /**
   * The share of trials in which a promise is kept at least, as far as trials show it: the lower
   * limit of Clopper and Pearson.
   */
  public static double shownShare(int trials, int misses, double confidence) {
    double low = 0;
    double high = 1;
    for (int i = 0; i < 50; i++) {
      double middle = (low + high) / 2;
      if (BinomialDistribution.of(trials, 1 - middle).cumulativeProbability(misses)
          <= 1 - confidence) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /**
   * The result, as soon as no further trial can change it. Such an early end gives the same result
   * as all trials would have given, so the probability of a wrong one stays what it is with all of
   * them.
   */
  public Optional<Result> decided(TrialCount count) {
    int left = trials - count.total();
    int against = count.misses() + count.inconclusive();
    if (count.misses() >= missesRefuting) {
      return Optional.of(Result.REFUTED);
    }
    if (against + left <= missesAllowed) {
      return Optional.of(Result.SHOWN);
    }
    return against > missesAllowed && count.misses() + left < missesRefuting
        ? Optional.of(Result.NOT_SHOWN)
        : Optional.empty();
  }
}
