package dev.ordeal.certify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.ordeal.certificate.Certification.Result;
import dev.ordeal.checks.Outcome;
import java.util.EnumMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.apache.commons.statistics.distribution.BinomialDistribution;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SamplingPlanTest {
  private static final int MOST = 20_000;
  private static final int CERTIFICATIONS = 10_000;

  /** The numbers of Wilks for one-sided limits, and those of success runs. */
  @ParameterizedTest
  @CsvSource({
    "0.90, 0.90, 0, 22",
    "0.95, 0.90, 0, 45",
    "0.90, 0.95, 0, 29",
    "0.90, 0.95, 1, 46",
    "0.95, 0.95, 0, 59",
    "0.95, 0.95, 1, 93",
    "0.95, 0.95, 2, 124",
    "0.95, 0.95, 3, 153",
    "0.99, 0.95, 0, 299",
    "0.99, 0.95, 1, 473",
    "0.99, 0.95, 2, 628",
    "0.99, 0.99, 0, 459",
    "0.999, 0.95, 0, 2995"
  })
  void trials_needed_are_those_of_the_tables(
      double share, double confidence, int misses, int trials) {
    assertThat(SamplingPlan.leastTrials(share, confidence, misses, MOST)).isEqualTo(trials);
    assertThat(SamplingPlan.of(share, confidence, trials).missesAllowed()).isEqualTo(misses);
  }

  @Test
  void more_trials_than_the_limit_are_not_counted() {
    assertThat(SamplingPlan.leastTrials(0.9999, 0.95, 0, MOST)).isEqualTo(MOST + 1);
  }

  @Test
  void both_errors_have_at_most_the_probability_that_the_confidence_leaves() {
    for (double confidence : new double[] {0.9, 0.95, 0.99}) {
      for (double share : new double[] {0.5, 0.9, 0.95, 0.99, 0.995}) {
        int least = SamplingPlan.leastTrials(share, confidence, 0, MOST);
        for (int trials : new int[] {least, least + 1, 2 * least, 5 * least}) {
          SamplingPlan plan = SamplingPlan.of(share, confidence, trials);
          var justKept = BinomialDistribution.of(trials, 1 - share);
          double error = 1 - confidence + 1e-9;
          assertThat(justKept.cumulativeProbability(plan.missesAllowed())).isLessThan(error);
          assertThat(justKept.cumulativeProbability(plan.missesAllowed() + 1)).isGreaterThan(error);
          assertThat(justKept.survivalProbability(plan.missesRefuting() - 1)).isLessThan(error);
          assertThat(plan.missesRefuting()).isGreaterThan(plan.missesAllowed());
        }
      }
    }
  }

  @Test
  void the_shown_share_is_the_promised_one_at_the_end_of_a_plan() {
    assertThat(SamplingPlan.shownShare(299, 0, 0.95)).isCloseTo(0.99, within(0.0001));
    assertThat(SamplingPlan.shownShare(298, 0, 0.95)).isLessThan(0.99);
    assertThat(SamplingPlan.shownShare(473, 1, 0.95)).isCloseTo(0.99, within(0.0001));
    assertThat(SamplingPlan.shownShare(0, 0, 0.95)).isZero();
    assertThat(SamplingPlan.shownShare(5, 5, 0.95)).isCloseTo(0, within(0.0001));
  }

  @Test
  void a_result_stands_only_when_nothing_can_change_it() {
    SamplingPlan plan = SamplingPlan.of(0.99, 0.95, 473);
    assertThat(plan.decided(new TrialCount(471, 0, 0))).isEmpty();
    assertThat(plan.decided(new TrialCount(472, 0, 0))).contains(Result.SHOWN);
    assertThat(plan.decided(new TrialCount(471, 1, 0))).isEmpty();
    assertThat(plan.decided(new TrialCount(472, 1, 0))).contains(Result.SHOWN);
    assertThat(plan.decided(new TrialCount(472, 0, 1))).contains(Result.SHOWN);
    int refuting = plan.missesRefuting();
    assertThat(plan.decided(new TrialCount(0, refuting - 1, 0))).isEmpty();
    assertThat(plan.decided(new TrialCount(0, refuting, 0))).contains(Result.REFUTED);
    assertThat(plan.decided(new TrialCount(473 - refuting, 2, 0))).isEmpty();
    assertThat(plan.decided(new TrialCount(473 - refuting + 1, 2, 0))).contains(Result.NOT_SHOWN);
  }

  @Test
  void inconclusive_trials_count_against_shown_and_never_refute() {
    SamplingPlan plan = SamplingPlan.of(0.95, 0.95, 59);
    assertThat(plan.decided(new TrialCount(58, 0, 1))).contains(Result.NOT_SHOWN);
    assertThat(plan.decided(new TrialCount(0, 0, 59))).contains(Result.NOT_SHOWN);
  }

  @Test
  void what_must_hold_in_every_trial_is_refuted_by_one() {
    SamplingPlan plan = SamplingPlan.everyTrial(59);
    assertThat(plan.decided(new TrialCount(58, 0, 0))).isEmpty();
    assertThat(plan.decided(new TrialCount(59, 0, 0))).contains(Result.SHOWN);
    assertThat(plan.decided(new TrialCount(3, 1, 0))).contains(Result.REFUTED);
  }

  @Test
  void a_promise_that_is_just_not_kept_is_hardly_ever_certified() {
    for (double[] promised : new double[][] {{0.99, 299}, {0.99, 473}, {0.95, 59}, {0.95, 299}}) {
      SamplingPlan plan = SamplingPlan.of(promised[0], 0.95, (int) promised[1]);
      double kept = promised[0] - 1e-6;
      assertThat(
              BinomialDistribution.of(plan.trials(), 1 - kept)
                  .cumulativeProbability(plan.missesAllowed()))
          .isLessThanOrEqualTo(0.05);
      assertThat(certifications(plan, kept, 0).getOrDefault(Result.SHOWN, 0))
          .isLessThanOrEqualTo(CERTIFICATIONS * 55 / 1000);
    }
  }

  @Test
  void a_promise_that_is_just_kept_is_hardly_ever_refuted() {
    SamplingPlan plan = SamplingPlan.of(0.99, 0.95, 299);
    assertThat(certifications(plan, 0.99, 0).getOrDefault(Result.REFUTED, 0))
        .isLessThanOrEqualTo(CERTIFICATIONS * 55 / 1000);
  }

  @Test
  void a_promise_kept_in_90_percent_is_refuted_where_99_are_promised() {
    SamplingPlan plan = SamplingPlan.of(0.99, 0.95, 299);
    assertThat(certifications(plan, 0.90, 0).getOrDefault(Result.REFUTED, 0))
        .isGreaterThanOrEqualTo(CERTIFICATIONS * 99 / 100);
  }

  @Test
  void missing_observations_neither_certify_nor_refute() {
    SamplingPlan plan = SamplingPlan.of(0.95, 0.95, 59);
    Map<Result, Integer> results = certifications(plan, 0.999, 0.5);
    assertThat(results.getOrDefault(Result.NOT_SHOWN, 0)).isGreaterThan(CERTIFICATIONS * 99 / 100);
    assertThat(results).doesNotContainKey(Result.SHOWN);
  }

  /** The number of certifications by result; each ends as soon as its result stands. */
  private static Map<Result, Integer> certifications(
      SamplingPlan plan, double kept, double inconclusive) {
    var random = new SplittableRandom(46);
    Map<Result, Integer> results = new EnumMap<>(Result.class);
    for (int i = 0; i < CERTIFICATIONS; i++) {
      TrialCount count = TrialCount.NONE;
      while (plan.decided(count).isEmpty()) {
        Outcome outcome = random.nextDouble() < kept ? Outcome.PASS : Outcome.FAIL;
        count = count.with(random.nextDouble() < inconclusive ? Outcome.INCONCLUSIVE : outcome);
      }
      results.merge(plan.decided(count).orElseThrow(), 1, Integer::sum);
    }
    return results;
  }
}
