package dev.ordeal.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.ordeal.analysis.Degradation;
import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.evidence.Reach;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The fault of these runs is at 10 s, and Ordeal's writes are back at 13.4 s. */
class ServiceRestoredTest {
  private static final Check FIVE_SECONDS = new ServiceRestored(Duration.ofSeconds(5), 0.95);

  @Test
  void without_an_application_it_judges_the_clients() {
    Runs.passes(FIVE_SECONDS, Runs.failover());
    Runs.fails(new ServiceRestored(Duration.ofSeconds(3), 0.95), Runs.failover(), "the writers");
    assertThat(Runs.figure(FIVE_SECONDS, Runs.failover(), "service degraded"))
        .isCloseTo(3.4, within(0.01));
  }

  @Test
  void an_application_that_recovers_later_than_the_database_breaks_it() {
    EvidenceBuilder run = ApplicationRuns.calls(Runs.failover(), at -> at >= 10_000 && at < 17_500);
    Runs.fails(FIVE_SECONDS, run, "7.5", "the application");
    assertThat(
            Degradation.beyondOutage(Run.of(run.build())).map(Degradation::warning).stream()
                .toList())
        .singleElement()
        .asString()
        .contains("much longer than writes were out");
  }

  @Test
  void a_relapse_counts_from_the_same_fault() {
    Runs.fails(
        FIVE_SECONDS,
        ApplicationRuns.calls(
            Runs.failover(), at -> (at >= 10_000 && at < 11_000) || (at >= 16_000 && at < 16_500)),
        "6.5");
  }

  @Test
  void the_share_decides_which_failures_are_tolerated() {
    EvidenceBuilder run =
        ApplicationRuns.calls(Runs.failover(), at -> at >= 10_000 && at < 18_000 && at % 100 == 0);
    Runs.passes(new ServiceRestored(Duration.ofSeconds(5), 0.9), run);
    Runs.fails(FIVE_SECONDS, run, "degraded for 7.9");
  }

  @Test
  void a_run_that_ends_while_degraded_cannot_hold_it() {
    EvidenceBuilder run = ApplicationRuns.calls(Runs.failover(), at -> at >= 10_000);
    Runs.fails(FIVE_SECONDS, run, "when the run ended");
    Runs.cannotSay(new ServiceRestored(Duration.ofSeconds(30), 0.95), run, "still degraded");
  }

  @Test
  void without_a_fault_it_is_inconclusive() {
    Runs.cannotSay(
        FIVE_SECONDS,
        new EvidenceBuilder().appends("node1", 0, 5_000, 10, 1).ended(5_000),
        "fault");
  }

  @Test
  void an_operation_that_is_answered_late_counts_from_its_request() {
    EvidenceBuilder run =
        Runs.failover()
            .mark(16_000, 2, "switchover", FaultMark.ASKED, "node2")
            .mark(17_000, 2, "switchover", FaultMark.APPLIED, "node2")
            .mark(17_000, 2, "switchover", FaultMark.HEALED, "node2");
    Runs.passes(FIVE_SECONDS, ApplicationRuns.calls(run, at -> at >= 16_100 && at < 17_100));
  }

  @Test
  void a_fault_while_calls_hang_does_not_restart_the_time() {
    EvidenceBuilder run = Runs.failover().fault(14_000, 15_000, 2, "kill", "node3");
    for (long at = 10; at < 19_900; at += 10) {
      boolean hangs = at >= 10_000 && at < 16_000;
      run.add(
          new Event.ApplicationCall(
              (at + (hangs ? 5_000 : 2)) * 1_000_000,
              at / 10,
              at * 1_000_000,
              Optional.of(Event.ApplicationCall.HUNG).filter(_ -> hangs)));
    }
    Runs.fails(FIVE_SECONDS, run, "degraded for 6");
  }

  @Test
  void an_application_that_never_worked_is_not_blamed_on_the_fault() {
    Runs.cannotSay(
        FIVE_SECONDS,
        ApplicationRuns.calls(Runs.failover(), _ -> true),
        "before the first fault",
        "status 503");
  }

  @Test
  void healthy_time_before_a_relapse_is_not_called_degraded() {
    Runs.fails(
        FIVE_SECONDS,
        ApplicationRuns.calls(
            Runs.failover(), at -> (at >= 10_000 && at < 11_000) || (at >= 16_000 && at < 16_500)),
        "degraded for 1.504 s",
        "150 of 150");
  }

  @Test
  void the_verdict_names_the_most_frequent_error() {
    var run = ApplicationRuns.calls(Runs.failover(), at -> at >= 10_000 && at < 17_000);

    Runs.fails(new ServiceRestored(Duration.ofSeconds(5), 0.95), run, "its calls was: status 503");
  }

  /** The leader is cut off at 2 s, and calls fail from 12 s to 14 s. */
  private static EvidenceBuilder lateOutage() {
    var run =
        new EvidenceBuilder()
            .leader(1, "node1")
            .fault(2_000, 19_000, 1, "cut", "node1")
            .appends("node1", 0, 20_000, 100, 1)
            .ended(20_000);
    return ApplicationRuns.calls(run, at -> at >= 12_000 && at < 14_000);
  }

  private static EvidenceBuilder withStoreFault(Reach afterwards) {
    return lateOutage()
        .fault(10_000, 19_000, 2, "slow", "link etcd1->etcd2:2380")
        .add(new Event.StoreProbe(11_000_000_000L, 11_000_000_000L, "etcd1", afterwards));
  }

  @Test
  void a_late_outage_counts_from_the_fault_but_is_reported_with_its_own_length() {
    Runs.fails(
        FIVE_SECONDS, lateOutage(), "restored 12.002 s after cut node1", "degraded for 2.002 s");
    assertThat(Degradation.beyondOutage(Run.of(lateOutage().build()))).isEmpty();
  }

  @Test
  void a_harmless_fault_does_not_restart_the_time() {
    Runs.fails(FIVE_SECONDS, withStoreFault(Reach.ANSWERED), "12.002 s after cut node1");
  }

  @Test
  void it_is_inconclusive_if_the_verdict_depends_on_which_fault_was_the_cause() {
    Runs.cannotSay(FIVE_SECONDS, withStoreFault(Reach.SILENT), "cut node1", "slow");
    Runs.passes(new ServiceRestored(Duration.ofSeconds(13), 0.95), withStoreFault(Reach.SILENT));
  }

  @Test
  void a_fault_that_failures_follow_at_once_is_their_cause() {
    Runs.passes(FIVE_SECONDS, lateOutage().fault(11_900, 19_000, 2, "power-off", "node1"));
  }

  private static EvidenceBuilder oneWritePerSecond(long outageMs) {
    return new EvidenceBuilder()
        .fault(60_000, 100_000, 1, "power-off", "node1")
        .appends("node1", 0, 60_000, 1_000, 1)
        .failing(60_000, 60_000 + outageMs, 1_000, ClientOutcome.DEFINITE)
        .appends("node2", 60_000 + outageMs, 120_000, 1_000, 2)
        .ended(120_000);
  }

  @Test
  void a_full_outage_counts_at_a_low_rate() {
    Runs.fails(new ServiceRestored(Duration.ofSeconds(1), 0.5), oneWritePerSecond(6_000), "6 of 6");
  }

  @Test
  void a_rate_that_could_miss_a_violation_is_inconclusive() {
    Runs.cannotSay(
        new ServiceRestored(Duration.ofSeconds(1), 0.5),
        oneWritePerSecond(1_000),
        "raise the rate");
    Runs.passes(FIVE_SECONDS, oneWritePerSecond(1_000));
  }

  @Test
  void a_run_without_writes_says_that_they_were_not_tested() {
    var run =
        new EvidenceBuilder()
            .fault(1_000, 4_000, 1, "power-off", "node1")
            .reads("node2", 0, 5_000, 10)
            .ended(5_000);

    assertThat(FIVE_SECONDS.judge(run.build()).words()).contains("writes were not tested");
    assertThat(Runs.figure(FIVE_SECONDS, run, "writes tested")).isZero();
  }
}
