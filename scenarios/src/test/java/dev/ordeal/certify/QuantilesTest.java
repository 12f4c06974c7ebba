package dev.ordeal.certify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.certificate.Quantile;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.FigureStatistics;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class QuantilesTest {
  private static double[] upTo(int count) {
    return IntStream.rangeClosed(1, count).asDoubleStream().toArray();
  }

  /**
   * Limits of the median as in tables of the sign test: 95 % for both sides, so 97.5 % for each.
   */
  @Test
  void limits_of_the_median_are_those_of_the_tables() {
    assertThat(exact(upTo(10), 0.5, 0.975))
        .returns(5.0, Quantile::value)
        .returns(2.0, quantile -> quantile.atLeast().orElseThrow())
        .returns(9.0, quantile -> quantile.atMost().orElseThrow());
    assertThat(exact(upTo(20), 0.5, 0.975))
        .returns(6.0, quantile -> quantile.atLeast().orElseThrow())
        .returns(15.0, quantile -> quantile.atMost().orElseThrow());
  }

  @Test
  void too_few_values_give_no_limit() {
    Quantile five = exact(upTo(5), 0.5, 0.975);
    assertThat(five.atLeast()).isEmpty();
    assertThat(five.atMost()).isEmpty();
    assertThat(exact(upTo(298), 0.99, 0.95).atMost()).isEmpty();
    assertThat(exact(upTo(1), 0.99, 0.95).value()).isEqualTo(1);
  }

  @Test
  void limits_hold_for_a_skewed_distribution_as_often_as_is_stated() {
    var random = new SplittableRandom(1);
    double truth = -Math.log(1 - 0.9);
    int outside = 0;
    for (int i = 0; i < 2000; i++) {
      double[] values = new double[100];
      Arrays.setAll(values, _ -> -Math.log(1 - random.nextDouble()));
      Arrays.sort(values);
      Quantile quantile = exact(values, 0.9, 0.975);
      if (truth < quantile.atLeast().orElse(0) || truth > quantile.atMost().orElse(1e9)) {
        outside++;
      }
    }
    assertThat(outside).isLessThan(2000 * 6 / 100);
  }

  @Test
  void the_trials_that_show_a_share_give_it_an_upper_limit() {
    assertThat(exact(upTo(299), 0.99, 0.95).atMost()).hasValue(299);
    assertThat(exact(upTo(473), 0.99, 0.95).atMost()).hasValue(472);
    assertThat(exact(upTo(59), 0.95, 0.95).atMost()).hasValue(59);
  }

  private static Quantile exact(double[] sorted, double share, double confidence) {
    return Quantiles.of(exactBelow(Double.POSITIVE_INFINITY, sorted), share, confidence);
  }

  private static FigureStatistics exactBelow(double limit, double[] values) {
    return new FigureStatistics(
        Arrays.stream(values)
            .mapToObj(value -> new Figure("", value, "s"))
            .map(figure -> figure.value() < limit ? figure : figure.asLowerBound())
            .toList());
  }

  @Test
  void a_lower_bound_leaves_only_the_quantiles_below_it_exact() {
    FigureStatistics all = exactBelow(9, upTo(10));

    Quantile median = Quantiles.of(all, 0.5, 0.975);
    assertThat(median.figure("s").text()).isEqualTo("5 s");
    assertThat(median.atMost()).isEmpty();
    assertThat(Quantiles.of(all, 0.9, 0.975).figure("s").text()).isEqualTo("at least 9 s");
  }
}
