package dev.ordeal.certify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ObjectiveChecksTest {
  /** Signed certificates and stored verdicts have these words, and are compared by them. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "writes-out|{ at-most: 1500ms }|at most 1.5 s",
        "writes-out|{ at-most: 5s, after-leading: 3s }|at most 5 s, of leaders that led for 3 s",
        "leaders-at-once|{ at-most: 1 }|at most 1",
        "writes-misrouted|{ at-most: 0 }|at most 0",
        "reads-misrouted|{ at-most: 3 }|at most 3",
        "reads-balanced|{ within: 10% }|within 10 % of equal shares of connections",
        "old-sessions-closed|{ within: 5s }|within 5 s",
        "acknowledged-writes-lost|{ exactly: 0 }|exactly 0",
        "acknowledged-writes-lost|{ at-least: 1, at-most: 9 }|1 to 9",
        "timelines-lost|{ at-most: 0, lasting: 2s }|at most 0 of 2 s or longer",
        "registers-linearizable|{}|search limited to 30 s",
        "replica-reads-never-go-back|{}|never",
        "availability|{ at-least: 99.5% }|at least 99.5 %",
        "false-failovers|{ at-most: 0 }|at most 0",
        "leader-changes|{ exactly: 1 }|exactly 1",
        "every-node-streams-again|{ within: 60s }|within 60 s"
      })
  void the_words_of_a_bound_never_change(String name, String terms, String bound) {
    var promise =
        new PlannedPromise(name, terms, bound, Optional.empty(), SamplingPlan.everyTrial(1));
    assertThat(ObjectiveChecks.read(List.of(promise)).orElseThrow().promises().getFirst().bound())
        .isEqualTo(bound);
  }
}
