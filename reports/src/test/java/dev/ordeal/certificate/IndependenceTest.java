package dev.ordeal.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class IndependenceTest {
  @Test
  void a_drift_is_rejected_and_an_alternation_is_not() {
    Independence drift = test(IntStream.range(0, 30).asDoubleStream().toArray());
    assertThat(drift.correlation()).hasValue(1);
    assertThat(drift.text()).startsWith("rejected for times").endsWith("may be lower than stated");
    Independence alternation = test(IntStream.range(0, 31).mapToDouble(i -> i % 2).toArray());
    assertThat(alternation.correlation()).hasValue(-1);
    assertThat(alternation.isRejected()).isFalse();
  }

  @Test
  void few_or_equal_values_are_not_tested() {
    assertThat(test(new double[] {1, 2, 3}).text())
        .isEqualTo("not tested for times: that needs 11 measured values");
    assertThat(test(new double[30]).text())
        .isEqualTo("not tested for times: the values do not vary");
  }

  @Test
  void independent_trials_are_rejected_at_most_as_often_as_stated() {
    var random = new SplittableRandom(1);
    long rejected =
        IntStream.range(0, 2000)
            .filter(_ -> test(random.doubles(59).toArray()).isRejected())
            .count();
    assertThat(rejected).isBetween(40L, 100L);
  }

  private static Independence test(double[] values) {
    return Independence.of("times", values, Independence.Level.WARNING);
  }

  @Test
  void chance_rarely_costs_a_certification() {
    var random = new SplittableRandom(1);

    assertThat(
            IntStream.range(0, 5000)
                .filter(_ ->
                    Independence.of(
                            "times", random.doubles(59).toArray(), Independence.Level.DECISIVE)
                        .isRejected())
                .count())
        .isLessThanOrEqualTo(10);
  }
}
