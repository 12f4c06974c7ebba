package dev.ordeal.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.evidence.Phase;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.safety.RunSafety;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WritesOutTest {
  private static Check atMost(long millis) {
    return new WritesOut(Duration.ofMillis(millis));
  }

  @Test
  void an_outage_longer_than_promised_fails_with_node_and_times() {
    Runs.fails(atMost(3_000), Runs.failover(), "3.402 s", "from 10.000 s to 13.402 s", "node2");
    assertThat(Runs.witnessNodes(atMost(3_000), Runs.failover())).containsExactly("node2");
  }

  @Test
  void a_leader_that_stays_takes_writes_again() {
    var crash =
        new EvidenceBuilder()
            .leader(1, "node1")
            .fault(5_000, 5_100, 1, "kill", "node1")
            .appends("node1", 0, 5_000, 10, 1)
            .failing(5_000, 8_000, 10, ClientOutcome.DEFINITE)
            .appends("node1", 8_000, 9_000, 10, 1)
            .ended(9_000);
    Runs.fails(atMost(1_000), crash, "until node1 accepted writes again; the promise allows 1 s");
  }

  @Test
  void an_outage_within_the_promise_passes() {
    Runs.passes(atMost(3_500), Runs.failover());
  }

  @Test
  void the_phases_add_up_to_the_outage() {
    var check = atMost(5_000);
    double sum = 0;
    for (String part : List.of("detection", "election", "promotion", "routing", "client")) {
      sum += Runs.figure(check, Runs.failover(), part);
    }
    assertThat(sum).isCloseTo(Runs.figure(check, Runs.failover(), "writes out"), within(1e-6));
    assertThat(Runs.figure(check, Runs.failover(), "detection")).isCloseTo(2.0, within(0.01));
    assertThat(Runs.figure(check, Runs.failover(), "election")).isCloseTo(0.5, within(1e-6));
    assertThat(Runs.figure(check, Runs.failover(), "promotion")).isCloseTo(0.502, within(1e-6));
  }

  @Test
  void events_recorded_late_do_not_prolong_the_outage() {
    var run =
        new EvidenceBuilder()
            .fault(5_000, 7_000, 1, "pause", "proxy1")
            .appends("node1", 0, 5_500, 100, 1)
            .failing(5_500, 6_500, 100, ClientOutcome.DEFINITE)
            .appends("node1", 6_500, 9_000, 100, 1)
            .ended(9_000)
            .build();
    List<Event> events = new ArrayList<>(run.events());
    events.sort(Comparator.comparing(event -> isAnswerTo(event, 5_300)));
    assertThat(run.events()).isNotEqualTo(events);
    assertThat(atMost(5_000).judge(new Evidence(run.run(), events)).figures())
        .isEqualTo(atMost(5_000).judge(run).figures());
  }

  private static boolean isAnswerTo(Event event, long scheduledMs) {
    return event instanceof Event.ClientOperation write
        && write.scheduledNs() == scheduledMs * 1_000_000;
  }

  @Test
  void phases_without_samples_are_unknown() {
    var withoutProxySamples = Runs.withoutRows();
    assertThat(unknown(withoutProxySamples)).containsExactly("routing", "client");
    Runs.passes(atMost(5_000), withoutProxySamples);
    var withProxySamples =
        Runs.withoutRows().routed("node2", 0, 13_200, false).routed("node2", 13_200, 20_000, true);
    var events =
        withProxySamples.build().events().stream()
            .filter(e -> !(e instanceof Event.CommitProbe probe && probe.node().equals("node2")))
            .toList();
    var evidence = new Evidence(withProxySamples.build().run(), events);
    assertThat(unknown(evidence)).containsExactly("promotion", "routing");
    assertThat(unknown(Runs.failover())).isEmpty();
  }

  private static List<String> unknown(EvidenceBuilder run) {
    return unknown(run.build());
  }

  private static List<String> unknown(Evidence evidence) {
    return atMost(5_000).judge(evidence).figures().stream()
        .filter(figure -> !figure.hasValue())
        .map(Figure::name)
        .toList();
  }

  @Test
  void a_run_that_was_aborted_is_inconclusive_unless_it_fails() {
    var broken = Runs.failover().build();
    var evidence =
        new Evidence(
            broken.run(),
            broken.events().stream().filter(e -> !(e instanceof Event.RunEnded)).toList());
    assertThat(atMost(5_000).judge(evidence).outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(atMost(1_000).judge(evidence).outcome()).isEqualTo(Outcome.FAIL);
  }

  @Test
  void a_fault_that_could_not_be_applied_is_inconclusive() {
    Runs.cannotSay(
        atMost(5_000),
        Runs.failover().mark(11_000, 2, "slow-disk", FaultMark.FAILED, "node2"),
        "slow-disk node2",
        "it would not");
  }

  @Test
  void a_run_without_a_fault_is_inconclusive() {
    Runs.cannotSay(
        atMost(5_000),
        new EvidenceBuilder().appends("node1", 0, 9_000, 10, 1).ended(9_000),
        "No fault was applied");
  }

  @Test
  void too_few_writes_are_inconclusive() {
    Runs.cannotSay(
        atMost(5_000),
        new EvidenceBuilder()
            .fault(5_000, 6_000, 1, "kill", "node1")
            .appends("node1", 0, 9_000, 500, 1)
            .ended(9_000),
        "at least 10/s are needed");
  }

  @Test
  void a_gap_in_the_schedule_during_the_outage_is_inconclusive() {
    Runs.cannotSay(
        atMost(5_000),
        new EvidenceBuilder()
            .fault(5_000, 6_000, 1, "kill", "node1")
            .appends("node1", 0, 5_000, 10, 1)
            .appends("node1", 6_000, 9_000, 10, 1)
            .ended(9_000),
        "No write was scheduled");
  }

  @Test
  void writes_that_do_not_resume_in_time_fail() {
    var run =
        new EvidenceBuilder()
            .fault(5_000, 6_000, 1, "kill", "node1")
            .appends("node1", 0, 5_000, 10, 1)
            .failing(5_000, 9_000, 10, ClientOutcome.DEFINITE)
            .ended(9_000);
    Runs.fails(atMost(3_000), run, "to 8.990 s, when the last write was scheduled");
    Runs.cannotSay(atMost(5_000), run, "full length is unknown");
  }

  @Test
  void what_follows_a_fault_that_could_not_be_healed_does_not_count() {
    Runs.cannotSay(atMost(3_000), Runs.unhealedSince(12_000), "kill node3");
    Runs.fails(atMost(3_000), Runs.unhealedSince(13_100), "3.402 s");
  }

  /** {@code node2} takes over from {@code node1}, and fails after leading for 0.8 s. */
  private static EvidenceBuilder earlyFailure() {
    return earlyFault("power-off", "node2");
  }

  private static EvidenceBuilder earlyFault(String fault, String target) {
    return new EvidenceBuilder()
        .leader(1, "node1")
        .fault(5_000, 5_100, 1, "switchover", "node1")
        .leader(5_000, "node2")
        .fault(5_800, 9_000, 2, fault, target)
        .appends("node1", 0, 5_000, 10, 1)
        .appends("node2", 5_000, 5_800, 10, 1)
        .failing(5_800, 9_500, 10, ClientOutcome.DEFINITE)
        .appends("node2", 9_500, 12_000, 10, 1)
        .ended(12_000);
  }

  private static Check afterLeading(long millis) {
    return new WritesOut(Duration.ofSeconds(1), Duration.ofMillis(millis));
  }

  @Test
  void outages_of_leaders_that_failed_early_can_be_left_out() {
    Runs.fails(afterLeading(0), earlyFailure(), "3.71 s");
    Runs.fails(afterLeading(800), earlyFailure(), "3.71 s");
    Runs.passes(afterLeading(1_000), earlyFailure());
    assertThat(afterLeading(1_000).judge(earlyFailure().build()).words())
        .contains("does not count, because node2 failed after only 800 ms as the leader");
    Run run = Run.of(earlyFailure().build());
    assertThat(WritesOut.outage(List.of(afterLeading(1_000)), run))
        .as("the one that pages show")
        .hasValueSatisfying(outage -> assertThat(outage.lengthNs()).isLessThan(1_000_000_000));
  }

  @ParameterizedTest
  @CsvSource({"switchover, node2", "fill-disk, node2", "cut, node3->node2", "kill, node2/server"})
  void an_early_fault_that_leaves_the_node_there_excuses_nothing(String fault, String target) {
    Runs.fails(afterLeading(1_000), earlyFault(fault, target), "3.71 s");
  }

  @Test
  void the_first_leader_never_failed_early() {
    Runs.fails(afterLeading(60_000), Runs.failover(), "3.402 s");
  }

  @Test
  void a_gap_in_the_schedule_is_inconclusive_in_what_is_left() {
    var run =
        new EvidenceBuilder()
            .leader(1, "node1")
            .fault(3_000, 3_900, 1, "kill", "node1")
            .leader(5_000, "node2")
            .fault(5_800, 9_000, 2, "power-off", "node2")
            .appends("node1", 0, 3_000, 10, 1)
            .appends("node1", 3_900, 5_800, 10, 1)
            .appends("node2", 9_500, 12_000, 10, 1)
            .ended(12_000);
    Runs.cannotSay(afterLeading(1_000), run, "No write was scheduled from 3.000 s to 3.900 s");
  }

  @Test
  void a_key_that_is_free_before_the_last_write_leaves_no_time_for_detection() {
    var run =
        new EvidenceBuilder()
            .sensor(0, Sensor.LEADER_KEY, "store", 0)
            .leader(1, "node1")
            .fault(5_000, 9_000, 1, "revoke-lease", "node1")
            .leader(5_100, "")
            .leader(8_000, "node2")
            .appends("node1", 0, 5_300, 10, 1)
            .failing(5_300, 8_500, 10, ClientOutcome.DEFINITE)
            .appends("node2", 8_500, 12_000, 10, 2)
            .ended(12_000);

    assertThat(Runs.figure(atMost(5_000), run, "detection")).isZero();
    assertThat(Runs.figure(atMost(5_000), run, "election")).isCloseTo(2.7, within(0.02));
  }

  @Test
  void an_election_that_the_watch_missed_is_unknown() {
    var run =
        new EvidenceBuilder()
            .sensor(0, Sensor.LEADER_KEY, "store", 0)
            .leader(1, "node1")
            .fault(5_000, 9_000, 1, "kill", "node1")
            .add(new Event.LeaderKeyChanged(8_000_000_000L, Optional.empty(), 70))
            .add(new Event.LeaderKeyChanged(8_000_010_000L, Optional.of("node2"), 70))
            .appends("node1", 0, 5_000, 10, 1)
            .failing(5_000, 8_500, 10, ClientOutcome.DEFINITE)
            .appends("node2", 8_500, 12_000, 10, 2)
            .ended(12_000);
    assertThat(Runs.figure(atMost(5_000), run, "detection")).isCloseTo(3.0, within(0.02));
    assertThat(Runs.figure(atMost(5_000), run, "election")).isNaN();
  }

  /** Writes stall from 6 s to {@code backMs}, and the first fault comes at 8 s. */
  private static EvidenceBuilder stalledBeforeTheFault(long backMs) {
    return new EvidenceBuilder()
        .phase(5_000, Phase.FAULTS)
        .appends("node1", 0, 6_010, 10, 1)
        .failing(6_010, backMs, 10, ClientOutcome.DEFINITE)
        .appends("node1", backMs, 12_000, 10, 1)
        .fault(8_000, 11_000, 1, "kill", "node2")
        .ended(12_000);
  }

  @Test
  void an_outage_that_began_before_the_first_fault_has_one_length() {
    EvidenceBuilder run = stalledBeforeTheFault(9_000);

    assertThat(Runs.figure(atMost(4_000), run, "writes out"))
        .isEqualTo(RunSafety.of(run.build(), List.of()).outage().value().orElseThrow());
    Runs.passes(atMost(4_000), run);
    Runs.cannotSay(atMost(2_000), run, "for 3 s", "before the first fault");
    Runs.fails(atMost(500), run, "for 3 s");
  }

  @Test
  void a_longer_outage_before_the_first_fault_is_named() {
    assertThat(atMost(500).judge(stalledBeforeTheFault(7_000).build()).words())
        .contains("the outage of 1 s", "does not count, because it began before the first fault");
  }
}
