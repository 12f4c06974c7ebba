package dev.ordeal.trials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.ordeal.checks.Expected;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.engine.Judgement;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.yaml.Problems;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TrialSetSummaryTest {
  private static final Path FILE =
      Path.of(System.getProperty("ordeal.home"), "scenarios/library/server-crashes.yaml");
  private static final TrialSet SET =
      TrialSet.of(FILE, ScenarioReader.read(FILE, new Problems()).orElseThrow(), Optional.empty());

  private static FinishedTrial played(Outcome outcome, double seconds) {
    var verdict =
        new Verdict(
            "writes-out",
            "at most 5 s",
            outcome,
            "",
            List.of(),
            List.of(
                new Figure(
                    "writes out",
                    seconds,
                    "s",
                    outcome == Outcome.INCONCLUSIVE
                        ? Figure.Certainty.AT_LEAST
                        : Figure.Certainty.EXACT)));
    var judgement = new Judgement(List.of(verdict), Expected.HOLDS);
    return new FinishedTrial(SET, 1, Path.of("run"), Optional.of(judgement), "");
  }

  private static FinishedTrial notRun() {
    return new FinishedTrial(
        SET, 1, Path.of("run"), Optional.empty(), "no container engine answers");
  }

  @Test
  void every_trial_is_counted_once_by_its_outcome() {
    var summary =
        TrialSetSummary.of(
            List.of(
                played(Outcome.PASS, 3),
                played(Outcome.FAIL, 9),
                notRun(),
                played(Outcome.PASS, 4)));
    assertThat(summary.count(Outcome.PASS)).isEqualTo(2);
    assertThat(summary.count(Outcome.FAIL)).isEqualTo(1);
    assertThat(summary.count(Outcome.INCONCLUSIVE)).isZero();
    assertThat(summary.notRun()).isEqualTo(1);
  }

  @Test
  void an_inconclusive_trial_counts_with_its_lower_bound() {
    var summary =
        TrialSetSummary.of(
            List.of(
                played(Outcome.PASS, 3),
                played(Outcome.FAIL, 9),
                played(Outcome.INCONCLUSIVE, 50)));
    assertThat(summary.figures())
        .extracting(each -> each.median().text(), each -> each.max().text())
        .containsExactly(tuple("9 s", "at least 50 s"));
  }

  @Test
  void only_a_trial_that_held_every_promise_held() {
    assertThat(played(Outcome.PASS, 3).held()).isTrue();
    assertThat(played(Outcome.FAIL, 3).held()).isFalse();
    assertThat(played(Outcome.INCONCLUSIVE, 3).held()).isFalse();
    assertThat(notRun().held()).isFalse();
  }
}
