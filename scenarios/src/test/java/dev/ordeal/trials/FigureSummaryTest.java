package dev.ordeal.trials;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.Figure;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FigureSummaryTest {
  @Test
  void median_and_range_are_taken_over_the_trials_that_found_the_figure() {
    assertThat(summaries(exact(4), Figure.unknown("outage", "s"), exact(1), exact(2)))
        .containsExactly(
            new FigureSummary("writes-out", "outage", "s", 3, exact(1), exact(2), exact(4)));
  }

  @Test
  void minimum_and_maximum_of_many_trials_are_exact() {
    assertThat(
            summaries(
                IntStream.rangeClosed(1, 101)
                    .mapToObj(each -> exact(each * 37 % 101))
                    .toArray(Figure[]::new)))
        .containsExactly(
            new FigureSummary("writes-out", "outage", "s", 101, exact(0), exact(50), exact(100)));
  }

  @Test
  void figures_of_one_name_in_two_units_are_kept_apart() {
    assertThat(summaries(exact(4), new Figure("outage", 9, "1")))
        .extracting(FigureSummary::unit)
        .containsExactly("s", "1");
  }

  @Test
  void a_statistic_is_exact_only_if_no_lower_bound_can_change_it() {
    assertThat(texts(exact(1), exact(2), exact(9).asLowerBound()))
        .containsExactly("1 s", "2 s", "at least 9 s");
    assertThat(texts(exact(1).asLowerBound(), exact(2), exact(9)))
        .containsExactly("at least 1 s", "at least 2 s", "at least 9 s");
    assertThat(texts(exact(1), exact(3).asLowerBound()))
        .containsExactly("1 s", "at least 2 s", "at least 3 s");
  }

  private static List<String> texts(Figure... trials) {
    FigureSummary summary = summaries(trials).getFirst();
    return List.of(summary.min().text(), summary.median().text(), summary.max().text());
  }

  private static Figure exact(double seconds) {
    return new Figure("outage", seconds, "s");
  }

  private static List<FigureSummary> summaries(Figure... trials) {
    return FigureSummary.of(
        Stream.of(trials)
            .map(figure -> List.of(new FigureSummary.Measured("writes-out", figure)))
            .toList());
  }
}
