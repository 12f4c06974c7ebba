package dev.ordeal.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.evidence.Phase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaintenancePromisesTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  /**
   * A write every 10 ms; those of each pause, which begins at a switchover, are answered at its
   * end.
   */
  private static EvidenceBuilder paused(long... lengthsMs) {
    var run = new EvidenceBuilder().leader(0, "node1").phase(1000, Phase.FAULTS);
    long from = 0;
    for (int i = 0; i < lengthsMs.length; i++) {
      long start = 2000 * (i + 1L);
      long end = start + lengthsMs[i];
      run.appends("node1", from, start, 10, 1)
          .fault(start, end, i + 1, "switchover", "node1")
          .leader(start + 1, i % 2 == 0 ? "node2" : "node1");
      for (long at = start; at < end; at += 10) {
        run.operation(
            at,
            end - at,
            Event.PRIMARY,
            OperationKind.APPEND,
            ClientOutcome.OK,
            "w1",
            at,
            "node1",
            1,
            "s1");
      }
      from = end;
    }
    return run.appends("node1", from, from + 1000, 10, 1)
        .phase(from + 1000, Phase.COLLECT)
        .ended(from + 1100);
  }

  private static EvidenceBuilder failing(long toMs) {
    return new EvidenceBuilder()
        .leader(0, "node1")
        .phase(1000, Phase.FAULTS)
        .appends("node1", 0, 2000, 10, 1)
        .fault(2000, 2001, 1, "kill", "node1")
        .failing(2000, 2500, 10, ClientOutcome.DEFINITE)
        .appends("node1", 2500, toMs, 10, 1)
        .phase(toMs, Phase.COLLECT)
        .ended(toMs + 100);
  }

  private static Verdict judge(Check check, EvidenceBuilder run) {
    return check.judge(run.build());
  }

  @ParameterizedTest
  @CsvSource({"100, PASS", "125, INCONCLUSIVE", "200, INCONCLUSIVE"})
  void pauses_are_measured_only_with_ten_writes_a_second(int intervalMs, Outcome outcome) {
    EvidenceBuilder run =
        new EvidenceBuilder()
            .leader(0, "node1")
            .phase(1000, Phase.FAULTS)
            .appends("node1", 0, 6000, intervalMs, 1)
            .fault(2000, 2001, 1, "switchover", "node1")
            .phase(6000, Phase.COLLECT)
            .ended(6100);

    assertThat(List.of(new LongestPause(SECOND, Optional.empty()), new TotalDowntime(SECOND)))
        .extracting(check -> judge(check, run).outcome())
        .containsOnly(outcome);
  }

  @Test
  void requests_that_wait_have_not_failed() {
    assertThat(judge(new RequestsFailed(0), paused(400)).outcome()).isEqualTo(Outcome.PASS);
  }

  @Test
  void failed_requests_are_counted_with_their_errors() {
    Verdict verdict = judge(new RequestsFailed(49), failing(4000));

    assertThat(verdict.outcome()).isEqualTo(Outcome.FAIL);
    assertThat(verdict.words())
        .contains("50 of 300 requests failed", "50 with the error 08006 (connection failure)");
    assertThat(judge(new RequestsFailed(50), failing(4000)).outcome()).isEqualTo(Outcome.PASS);
  }

  @Test
  void the_pause_is_the_longest_wait_and_its_median_is_that_of_the_switchovers() {
    Verdict verdict =
        judge(new LongestPause(SECOND, Optional.of(Duration.ofMillis(400))), paused(300, 900, 400));

    assertThat(verdict.outcome()).isEqualTo(Outcome.PASS);
    assertThat(verdict.figures())
        .contains(new Figure("longest pause", 0.9, "s"), new Figure("median pause", 0.4, "s"));
    assertThat(
            judge(
                    new LongestPause(SECOND, Optional.of(Duration.ofMillis(399))),
                    paused(300, 900, 400))
                .outcome())
        .isEqualTo(Outcome.FAIL);
    assertThat(judge(new LongestPause(SECOND, Optional.empty()), paused(1010)).outcome())
        .isEqualTo(Outcome.FAIL);
  }

  @Test
  void a_broken_median_cites_a_pause_of_that_length_and_not_the_longest() {
    Verdict verdict =
        judge(new LongestPause(SECOND, Optional.of(Duration.ofMillis(399))), paused(300, 900, 400));

    assertThat(verdict.witnesses())
        .map(pause -> Duration.ofNanos(pause.toNs() - pause.fromNs()))
        .containsExactly(Duration.ofMillis(400));
  }

  @Test
  void a_failed_write_waits_until_the_next_acknowledgement() {
    assertThat(judge(new LongestPause(SECOND, Optional.empty()), failing(4000)).figures())
        .contains(new Figure("longest pause", 0.502, "s"));
  }

  @Test
  void outages_add_up_and_usual_latency_does_not() {
    Verdict verdict = judge(new TotalDowntime(SECOND), paused(300, 50, 800));

    assertThat(verdict.outcome()).isEqualTo(Outcome.FAIL);
    assertThat(verdict.figures())
        .containsExactly(new Figure("total downtime", 1.116, "s"), new Figure("outages", 2, "1"));
    assertThat(judge(new TotalDowntime(SECOND), failing(4000)).figures())
        .contains(new Figure("total downtime", 0.51, "s"));
    assertThat(judge(new TotalDowntime(SECOND), failing(4000)).outcome()).isEqualTo(Outcome.PASS);
  }

  @Test
  void writes_that_never_resume_hold_no_bound() {
    for (Check check :
        List.of(new LongestPause(SECOND, Optional.empty()), new TotalDowntime(SECOND))) {
      assertThat(judge(check, failing(2500)).outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    }
  }

  @Test
  void few_writes_prove_nothing() {
    var sparse =
        new EvidenceBuilder()
            .leader(0, "node1")
            .phase(1000, Phase.FAULTS)
            .appends("node1", 0, 9000, 1000, 1)
            .fault(2100, 2200, 1, "kill", "node1")
            .ended(9000);
    for (Check check :
        List.of(
            new RequestsFailed(0),
            new LongestPause(SECOND, Optional.empty()),
            new TotalDowntime(SECOND))) {
      assertThat(judge(check, sparse).outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    }
  }
}
