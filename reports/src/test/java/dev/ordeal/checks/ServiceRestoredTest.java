package dev.ordeal.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.Warnings;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.FaultMark;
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
    assertThat(Warnings.of(Run.of(run.build())))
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
  void the_failed_operations_are_those_of_the_whole_time() {
    Runs.fails(
        FIVE_SECONDS,
        ApplicationRuns.calls(
            Runs.failover(), at -> (at >= 10_000 && at < 11_000) || (at >= 16_000 && at < 16_500)),
        "150 of 650");
  }

  @Test
  void the_verdict_names_the_most_frequent_error() {
    var run = ApplicationRuns.calls(Runs.failover(), at -> at >= 10_000 && at < 17_000);

    Runs.fails(new ServiceRestored(Duration.ofSeconds(5), 0.95), run, "its calls was: status 503");
  }
}
