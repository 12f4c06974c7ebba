package dev.ordeal.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.Takeovers;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.evidence.Sensor;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class LeadersAtOnceTest {
  private static final Check ONE = new LeadersAtOnce(1);

  @Test
  void a_clean_failover_passes() {
    Runs.passes(ONE, Runs.failover());
  }

  @Test
  void two_nodes_that_commit_at_once_fail() {
    var run = Runs.failover().commits("node3", 18_005, 18_100, CommitResult.COMMITTED, 3);
    Runs.fails(ONE, run, "node2 and node3 committed writes at the same time");
    assertThat(Runs.witnessNodes(ONE, run)).containsExactly("node2", "node3");
  }

  @Test
  void a_single_write_among_those_of_another_node_fails() {
    var run =
        Runs.failover()
            .operation(
                17_003,
                3,
                "node1",
                OperationKind.APPEND,
                ClientOutcome.OK,
                "w9",
                1,
                "node1",
                1,
                "s9");
    Runs.fails(ONE, run, "node1 and node2");
  }

  @Test
  void unknown_servers_that_acknowledge_in_turn_fail() {
    var run = new EvidenceBuilder().add(append(1, 1)).add(append(2, 2));
    assertThat(Judge.judge(ONE, run.build()).outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    Runs.fails(ONE, run.add(append(3, 1)), "timeline 1 acknowledged a write after");
  }

  private static Event append(long second, int timeline) {
    long ns = second * 1_000_000_000;
    return new Event.ClientOperation(
        ns + 1,
        second,
        "w1",
        "s1",
        Event.PRIMARY,
        OperationKind.APPEND,
        ns,
        ns,
        ClientOutcome.OK,
        "w1",
        Optional.of(second),
        Optional.empty(),
        Optional.empty(),
        Optional.of(timeline),
        Optional.empty());
  }

  @Test
  void two_nodes_pass_if_two_are_allowed() {
    Runs.passes(
        new LeadersAtOnce(2),
        Runs.failover().commits("node3", 18_005, 18_100, CommitResult.COMMITTED, 3));
  }

  @Test
  void a_key_that_was_not_free_between_two_holders_fails() {
    Runs.fails(ONE, Runs.failover().leader(19_000, "node3"), "from node2 to node3 at 19.000 s");
  }

  private static EvidenceBuilder withFastFailover() {
    return Runs.failover()
        .run(run ->
            run.withSettings(
                new TreeMap<>(Map.of("fast_failover_timeout", 0.4)), run.proxyChecks()));
  }

  @Test
  void with_fast_failover_the_key_may_be_taken_from_a_leader_whose_commits_take_too_long() {
    var run = withFastFailover().leader(9_990, "node2").build();
    assertThat(Takeovers.classify(Run.of(run), "node1", 9_990_000_000L))
        .isEqualTo(Takeovers.Kind.STOLEN);

    var waited =
        new Event.CommitProbe(
            9_900_000_000L, 9_400_000_000L, "node1", CommitResult.SILENT, Optional.empty());
    var slow = withFastFailover().leader(9_990, "node2").add(waited).build();
    assertThat(Takeovers.classify(Run.of(slow), "node1", 9_990_000_000L))
        .isEqualTo(Takeovers.Kind.FAST_FAILOVER);
  }

  @Test
  void with_fast_failover_the_key_may_be_taken_from_a_leader_that_commits_no_more() {
    Runs.passes(ONE, withFastFailover().leader(12_000, "node1").leader(12_500, "node2"));
  }

  @Test
  void fast_failover_also_counts_if_only_an_agent_reports_it() {
    var run = Runs.failover().leader(12_000, "node1").leader(12_500, "node2");
    run.add(
            new Event.FastFailoverSample(
                8_000_000_000L, "node2", Optional.of("an obstacle"), Optional.of(0.4)))
        .add(available(15_000, Optional.of(0.4)));
    Runs.fails(ONE, run, "from node1 to node2");
    Runs.passes(ONE, run.add(available(9_000, Optional.of(0.4))));
  }

  @Test
  void the_pause_is_measured_against_the_timeout_that_an_agent_reports() {
    var run = Runs.failover().leader(12_000, "node1").leader(12_500, "node2");
    Runs.cannotSay(ONE, run.add(available(8_000, Optional.empty())), "had paused");
    Runs.fails(ONE, run.add(available(9_000, Optional.of(20.0))), "node1 could still commit");
  }

  @Test
  void a_pause_that_suffices_only_for_a_shorter_reported_timeout_is_inconclusive() {
    Event report = available(9_000, Optional.of(0.4));
    Runs.cannotSay(ONE, takenOverAfterPause(1_000).add(report), "had paused for long enough");
    Runs.passes(ONE, takenOverAfterPause(10_500).add(report));
  }

  @Test
  void a_shorter_timeout_that_is_first_reported_after_the_takeover_is_inconclusive() {
    var run = takenOverAfterPause(1_000).add(available(11_300, Optional.of(0.4)));
    Runs.cannotSay(ONE, run, "had paused for long enough");
  }

  @Test
  void without_any_pause_a_key_is_stolen_whatever_the_timeout() {
    var run = Runs.failover().leader(20_000, "node3").add(available(8_000, Optional.empty()));
    for (long sentMs = 12_000; sentMs < 19_990; sentMs += 20) {
      run.add(
          new Event.CommitProbe(
              (sentMs + 2) * 1_000_000,
              sentMs * 1_000_000,
              "node2",
              CommitResult.COMMITTED,
              Optional.of(2)));
    }
    Runs.fails(ONE, run, "node2 could still commit");
    Runs.fails(ONE, run.add(available(9_000, Optional.of(0.0))), "node2 could still commit");
  }

  private static Event available(long atMs, Optional<Double> timeout) {
    return new Event.FastFailoverSample(atMs * 1_000_000, "node2", Optional.empty(), timeout);
  }

  @Test
  void with_fast_failover_a_key_taken_from_a_leader_that_still_commits_fails() {
    Runs.fails(ONE, withFastFailover().leader(19_000, "node3"), "from node2 to node3 at 19.000 s");
  }

  @Test
  void with_fast_failover_a_key_taken_without_a_pause_of_commits_fails() {
    Runs.fails(ONE, withFastFailover().leader(20_000, "node3"), "from node2 to node3 at 20.000 s");
  }

  @Test
  void a_pause_in_which_no_test_write_was_sent_is_inconclusive() {
    Runs.cannotSay(
        ONE, takenAfterUnprobedTime(), "unknown whether the commits of node1 had paused");
  }

  @Test
  void a_test_write_that_fails_or_waits_shows_a_pause() {
    Runs.passes(ONE, takenAfterUnprobedTime().add(probe(10_000, 11_000, CommitResult.SILENT)));
    Runs.passes(ONE, takenAfterUnprobedTime().add(probe(10_000, 10_450, CommitResult.COMMITTED)));
  }

  @Test
  void a_quick_commit_between_two_unprobed_times_shows_no_pause() {
    Runs.cannotSay(
        ONE,
        takenAfterUnprobedTime().add(probe(10_250, 10_252, CommitResult.COMMITTED)),
        "had paused");
  }

  private static Event probe(long sentMs, long atMs, CommitResult result) {
    return new Event.CommitProbe(
        atMs * 1_000_000, sentMs * 1_000_000, "node1", result, Optional.empty());
  }

  /** node1 loses the key at 10.5 s, and gets no test write from 10 s to 10.6 s. */
  private static EvidenceBuilder takenAfterUnprobedTime() {
    var timing = new TreeMap<>(Map.of("fast_failover_timeout", 0.4));
    return new EvidenceBuilder()
        .run(run -> run.withSettings(timing, run.proxyChecks()))
        .sensor(0, Sensor.LEADER_KEY, "store", 0)
        .leader(1, "node1")
        .leader(10_500, "node2")
        .commits("node1", 0, 10_000, CommitResult.COMMITTED, 1)
        .commits("node1", 10_600, 20_000, CommitResult.READ_ONLY, 1)
        .commits("node2", 0, 11_000, CommitResult.READ_ONLY, 1)
        .commits("node2", 11_000, 20_000, CommitResult.COMMITTED, 2)
        .commits("node3", 0, 20_000, CommitResult.READ_ONLY, 1)
        .ended(20_000);
  }

  @Test
  void the_time_before_the_first_commit_of_a_leader_is_no_pause() {
    Runs.fails(ONE, takenFromNewLeader(14_000), "from node2 to node3 at 14.000 s");
    Runs.passes(ONE, takenFromNewLeader(14_500));
  }

  /** node2 leads from 12.5 s on, and commits from 13 s to 14 s. */
  private static EvidenceBuilder takenFromNewLeader(long takenMs) {
    var timing = new TreeMap<>(Map.of("fast_failover_timeout", 0.4));
    return new EvidenceBuilder()
        .run(run -> run.withSettings(timing, run.proxyChecks()))
        .sensor(0, Sensor.LEADER_KEY, "store", 0)
        .leader(1, "node1")
        .leader(12_500, "node2")
        .leader(takenMs, "node3")
        .commits("node1", 0, 10_000, CommitResult.COMMITTED, 1)
        .commits("node1", 10_000, 20_000, CommitResult.READ_ONLY, 1)
        .commits("node2", 0, 13_000, CommitResult.READ_ONLY, 1)
        .commits("node2", 13_000, 14_000, CommitResult.COMMITTED, 2)
        .commits("node2", 14_000, 20_000, CommitResult.READ_ONLY, 2)
        .commits("node3", 0, 15_000, CommitResult.READ_ONLY, 2)
        .commits("node3", 15_000, 20_000, CommitResult.COMMITTED, 3)
        .ended(20_000);
  }

  @Test
  void a_long_timeout_of_fast_failover_needs_a_pause_of_half_its_length() {
    Runs.passes(ONE, takenOverAfterPause(10_500));
    Runs.fails(ONE, takenOverAfterPause(9_000), "from node1 to node2 at 19.000 s");
  }

  /** With a {@code fast_failover_timeout} of 20 s. */
  private static EvidenceBuilder takenOverAfterPause(long pauseMs) {
    long takenMs = 10_000 + pauseMs;
    long endMs = takenMs + 5_000;
    var timing = new TreeMap<>(Map.of("fast_failover_timeout", 20.0));
    return new EvidenceBuilder()
        .run(run -> run.withSettings(timing, run.proxyChecks()))
        .sensor(0, Sensor.LEADER_KEY, "store", 0)
        .leader(1, "node1")
        .leader(takenMs, "node2")
        .commits("node1", 0, 10_000, CommitResult.COMMITTED, 1)
        .commits("node1", 10_000, endMs, CommitResult.READ_ONLY, 1)
        .commits("node2", 0, takenMs + 500, CommitResult.READ_ONLY, 1)
        .commits("node2", takenMs + 500, endMs, CommitResult.COMMITTED, 2)
        .commits("node3", 0, endMs, CommitResult.READ_ONLY, 1)
        .ended(endMs);
  }

  @Test
  void a_key_that_was_overwritten_before_it_was_read_is_inconclusive() {
    var taken =
        new Event.LeaderKeyChanged(19_001_000_000L, Optional.of("node2"), 99, Optional.of(true));
    Runs.cannotSay(
        ONE, Runs.failover().leader(19_000, "").add(taken), "when node2 took it at 19.001 s");
  }

  @Test
  void two_nodes_that_write_on_one_timeline_fail() {
    Runs.fails(
        ONE,
        Runs.failover().commits("node3", 20_100, 20_200, CommitResult.COMMITTED, 2),
        "node2 and node3 wrote on the same timeline 2");
  }

  @Test
  void a_gap_in_the_commit_probes_is_inconclusive() {
    Runs.cannotSay(
        ONE,
        Runs.withoutProbesOf("node3").sensor(0, Sensor.LEADER_KEY, "store", 0),
        "No test write on node3 was recorded");
  }

  @Test
  void without_a_watch_the_check_is_inconclusive() {
    Runs.cannotSay(ONE, Runs.withoutWatch(), "not watched");
    Runs.cannotSay(
        ONE,
        Runs.failover().sensorStopped(14_000, Sensor.LEADER_KEY, "store"),
        "not watched from 14.000 s");
  }

  @Test
  void without_any_commit_the_check_is_inconclusive() {
    Runs.cannotSay(
        ONE,
        new EvidenceBuilder()
            .sensor(0, Sensor.LEADER_KEY, "store", 0)
            .leader(1, "node1")
            .commits("node1", 0, 5_000, CommitResult.REFUSED, 1)
            .commits("node2", 0, 5_000, CommitResult.READ_ONLY, 1)
            .commits("node3", 0, 5_000, CommitResult.READ_ONLY, 1)
            .ended(5_000),
        "No node was seen to commit");
  }

  @Test
  void a_restored_key_and_its_return_are_no_handovers() {
    var check = new LeadersAtOnce(1);

    Runs.passes(check, olderKeyAfter("all keys").leader(17_500, "node2"));
    Runs.fails(check, olderKeyAfter("all keys").leader(17_500, "node3"), "from node1 to node3");
    Runs.fails(check, olderKeyAfter("a copy of the keys"), "from node2 to node1");
  }

  @Test
  void a_leader_in_failsafe_mode_may_take_back_a_restored_key_after_its_own_has_expired() {
    Runs.passes(
        new LeadersAtOnce(1),
        Runs.failover()
            .leader(16_000, "")
            .fault(17_000, 17_000, 2, "store-snapshot", "all keys")
            .leader(17_200, "node1")
            .leader(17_500, "node2"));
  }

  @Test
  void a_restore_by_a_command_is_known_by_its_revision() {
    var check = new LeadersAtOnce(1);

    Runs.passes(check, olderKeyAt(1).leader(17_500, "node2"));
    Runs.fails(check, olderKeyAt(1).leader(17_500, "node3"), "from node1 to node3");
    Runs.fails(
        check,
        olderKeyAt(100_000)
            .add(new Event.LeaderKeyChanged(17_500_000_000L, Optional.of("node2"), 100_001)),
        "from node1 to node2");
  }

  @Test
  void a_key_that_was_created_in_an_emptied_store_must_not_be_taken() {
    Runs.fails(
        new LeadersAtOnce(1),
        Runs.failover()
            .add(new Event.LeaderKeyChanged(17_000_000_000L, Optional.empty(), 1))
            .add(new Event.LeaderKeyChanged(17_200_000_000L, Optional.of("node1"), 5))
            .add(new Event.LeaderKeyChanged(17_500_000_000L, Optional.of("node2"), 6)),
        "from node1 to node2");
  }

  private static EvidenceBuilder olderKeyAt(long revision) {
    return Runs.failover()
        .add(new Event.LeaderKeyChanged(17_200_000_000L, Optional.empty(), revision))
        .add(new Event.LeaderKeyChanged(17_200_100_000L, Optional.of("node1"), revision));
  }

  private static EvidenceBuilder olderKeyAfter(String snapshotTarget) {
    return Runs.failover()
        .fault(17_000, 17_000, 2, "store-snapshot", snapshotTarget)
        .leader(17_200, "node1");
  }
}
