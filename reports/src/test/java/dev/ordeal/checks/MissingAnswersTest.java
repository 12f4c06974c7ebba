package dev.ordeal.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.Reach;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.evidence.Sensor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A missing answer neither breaks a promise nor lets it hold. */
class MissingAnswersTest {
  private static final long MS = 1_000_000;

  /** node1 leads for nine seconds. */
  private static EvidenceBuilder watched() {
    return new EvidenceBuilder()
        .sensor(0, Sensor.LEADER_KEY, "store", 0)
        .leader(1, "node1")
        .ended(9_000);
  }

  /** node2 serves reads; its agent gives no status between the two instants. */
  private static EvidenceBuilder agentWithoutStatus(long fromMs, long toMs, Reach reach) {
    var run =
        watched()
            .reads("node2", 1_000, 3_000, 10)
            .replicaStatus("node2", 0, fromMs, 200)
            .replicaStatus("node2", toMs, 4_000, 200);
    for (long at = fromMs; at < toMs; at += 100) {
      run.add(
          new Event.AgentSample(
              at * MS,
              at * MS,
              "node2",
              reach,
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty()));
    }
    return run;
  }

  @ParameterizedTest
  @EnumSource(names = {"SILENT", "REFUSED", "FAILED"})
  void reads_between_two_unanswered_health_checks_are_inconclusive(Reach reach) {
    var run = agentWithoutStatus(2_000, 2_200, reach);

    Runs.cannotSay(new ReadsMisrouted(0, false), run, "10 reads", "node2", "did not answer");
    assertThat(Runs.figure(new ReadsMisrouted(0, false), run, "reads misrouted")).isNaN();
  }

  @Test
  void unanswered_health_checks_that_cannot_change_the_verdict_are_ignored() {
    Runs.passes(new ReadsMisrouted(0, false), agentWithoutStatus(2_000, 2_100, Reach.SILENT));
    Runs.passes(new ReadsMisrouted(10, false), agentWithoutStatus(2_000, 2_200, Reach.SILENT));
    Runs.fails(
        new ReadsMisrouted(0, false),
        agentWithoutStatus(2_000, 2_200, Reach.SILENT).reads("node1", 2_000, 2_010, 10),
        "node1 served 1 reads");
  }

  /** The watch ends at 3 s; unseen, node2 takes over at 4 s and node1 becomes its replica. */
  private static EvidenceBuilder unwatchedFailover() {
    return watched()
        .sensorStopped(3_000, Sensor.LEADER_KEY, "store")
        .fault(4_000, 4_100, 1, "switchover", "node1")
        .appends("node1", 10, 4_000, 10, 1)
        .appends("node2", 4_100, 9_000, 10, 2)
        .reads("node1", 5_000, 8_000, 10)
        .replicaStatus("node1", 4_500, 9_000, 200)
        .server("node1", 4_100, 9_000, "REPLICA", 2, true)
        .server("node2", 4_100, 9_000, "PRIMARY", 2, false)
        .server("node3", 4_100, 9_000, "REPLICA", 2, true);
  }

  @Test
  void the_last_leader_seen_does_not_make_later_writes_misrouted() {
    Runs.cannotSay(new WritesMisrouted(0), unwatchedFailover(), "not watched");
    Runs.fails(
        new WritesMisrouted(0),
        unwatchedFailover().appends("node3", 1_000, 1_010, 10, 1),
        "node3 served 1 writes");
  }

  @Test
  void the_last_leader_seen_does_not_make_later_reads_misrouted() {
    Runs.cannotSay(new ReadsMisrouted(0, false), unwatchedFailover(), "not watched");
  }

  @Test
  void an_unseen_new_leader_is_not_expected_to_stream() {
    Runs.cannotSay(streamsWithin(2), unwatchedFailover(), "not watched");
  }

  private static Check streamsWithin(int seconds) {
    return new EveryNodeStreamsAgain(Duration.ofSeconds(seconds));
  }

  /** A fault is healed at 2 s; node3 streams except between the two instants. */
  private static EvidenceBuilder streamingExcept(long fromMs, long toMs) {
    return watched()
        .fault(1_000, 2_000, 1, "kill", "node3")
        .server("node1", 0, 9_000, "PRIMARY", 1, false)
        .server("node2", 0, 9_000, "REPLICA", 1, true)
        .server("node3", 2_100, fromMs, "REPLICA", 1, true)
        .server("node3", toMs, 9_000, "REPLICA", 1, true);
  }

  @Test
  void a_timeout_does_not_show_that_a_node_stopped_streaming() {
    var run = Runs.unanswered(streamingExcept(7_000, 7_100), "node3", 7_000, 7_100, Reach.SILENT);

    Runs.cannotSay(streamsWithin(2), run, "node3", "unknown");
    Runs.passes(streamsWithin(6), run);
  }

  @Test
  void a_refused_connection_shows_that_a_node_does_not_stream() {
    var run = Runs.unanswered(streamingExcept(7_000, 7_100), "node3", 7_000, 7_100, Reach.REFUSED);

    Runs.fails(streamsWithin(2), run, "node3 resumed streaming on timeline 1 only");
  }

  @Test
  void a_node_without_samples_is_not_late() {
    Runs.cannotSay(streamsWithin(2), streamingExcept(2_100, 9_000), "No answer from node3");
  }

  /** node1 commits throughout; the test writes on node3 time out from 3 s on. */
  private static EvidenceBuilder silentNode() {
    return watched()
        .commits("node1", 0, 9_000, CommitResult.COMMITTED, 1)
        .commits("node2", 0, 9_000, CommitResult.READ_ONLY, 1)
        .commits("node3", 0, 3_000, CommitResult.READ_ONLY, 1)
        .commits("node3", 3_000, 8_000, CommitResult.SILENT, 1);
  }

  @Test
  void a_node_that_is_silent_without_a_fault_may_be_a_second_leader() {
    Runs.cannotSay(
        new LeadersAtOnce(1),
        silentNode().commits("node3", 8_000, 9_000, CommitResult.SILENT, 1),
        "node3 did not answer",
        "no fault");
  }

  @Test
  void a_silent_node_is_no_leader_if_a_fault_or_its_other_answers_explain_the_silence() {
    var one = new LeadersAtOnce(1);

    Runs.passes(one, silentNode().fault(3_000, 8_500, 1, "power-off", "node3"));
    Runs.passes(one, silentNode().commits("node3", 8_000, 9_000, CommitResult.READ_ONLY, 1));
    // Its commits wait for a synchronous standby.
    Runs.passes(one, silentNode().server("node3", 0, 9_000, "PRIMARY", 2, false));
  }

  @Test
  void a_fault_explains_no_silence_that_lasts_long_after_its_healing() {
    var one = new LeadersAtOnce(1);

    Runs.cannotSay(
        one,
        silentNode().fault(500, 1_000, 1, "power-off", "node3"),
        "node3 did not answer from 6.000 s");
    Runs.passes(one, silentNode().fault(500, 2_500, 1, "power-off", "node3"));
  }

  @Test
  void a_fault_explains_no_silence_before_it() {
    var one = new LeadersAtOnce(1);

    Runs.cannotSay(
        one,
        silentNode().fault(7_500, 8_500, 1, "power-off", "node3"),
        "node3 did not answer",
        "7.500 s");
    Runs.passes(one, silentNode().fault(3_200, 8_500, 1, "power-off", "node3"));
  }

  @Test
  void without_the_agents_times_a_late_failover_after_a_fault_is_inconclusive() {
    var check = new FalseFailovers(0);
    var run =
        new EvidenceBuilder()
            .sensor(0, Sensor.LEADER_KEY, "store", 0)
            .leader(1, "node1")
            .fault(1_000, 2_000, 1, "freeze", "node1")
            .leader(60_000, "")
            .leader(60_100, "node2")
            .ended(61_000);

    Runs.fails(check, run, "no fault explains it");
    run.run(r -> r.withSettings(new TreeMap<>(), Optional.empty()));
    Runs.cannotSay(check, run, "did not report `ttl`");
    Runs.passes(new FalseFailovers(1), run);
    Runs.fails(check, run.leader(60_500, "").leader(60_600, "node3"), "no fault explains it");
  }

  @Test
  void an_open_session_on_an_unknown_node_is_inconclusive() {
    var run =
        Runs.failover()
            .session(100, "long1", "node1")
            .sessionClosed(12_900, "long1")
            .add(new Event.SessionOpened(100 * MS, "long2", "primary", Optional.empty()));
    var check = new OldSessionsClosed(Duration.ofSeconds(1));

    Runs.cannotSay(check, run, "long2", "unknown");
    Runs.passes(check, run.sessionClosed(12_900, "long2"));
  }

  @Test
  void connections_to_an_unknown_node_do_not_make_the_shares_unequal() {
    var run = watched().readSessions(40, "node2", 10, 50).readSessions(40, "", 10, 50);

    Runs.cannotSay(new ReadsBalanced(0.1), run, "unknown which node served 40 of the connections");
  }

  @Test
  void time_in_which_no_write_was_tried_is_no_outage() {
    var run =
        watched()
            .fault(3_000, 3_100, 1, "kill", "node3")
            .appends("node1", 0, 3_000, 10, 1)
            .failing(3_000, 4_000, 10, ClientOutcome.DEFINITE)
            .appends("node1", 8_000, 9_000, 10, 1);

    Runs.cannotSay(new WritesOut(Duration.ofSeconds(2)), run, "No write was scheduled");
    Runs.fails(new WritesOut(Duration.ofMillis(900)), run, "the promise allows 900 ms");
  }

  @Test
  void rows_that_were_not_read_do_not_count_as_zero_lost_writes() {
    var check = new AcknowledgedWritesLost(0, 0);

    assertThat(Runs.figure(check, Runs.withoutRows(), "writes lost")).isNaN();
    assertThat(Runs.figure(check, Runs.failover(), "writes lost")).isZero();
  }

  @Test
  void a_store_without_known_members_explains_no_failover() {
    var run =
        watched()
            .leader(4_000, "")
            .leader(4_100, "node2")
            .run(r ->
                new RunDescription(
                    r.schema(),
                    r.scenario(),
                    r.scenarioFile(),
                    r.scenarioSha256(),
                    r.incident(),
                    r.environment(),
                    r.agent(),
                    r.world(),
                    r.seed(),
                    r.startedAt(),
                    r.nodes(),
                    List.of(),
                    r.proxies(),
                    r.synchronousStandbys(),
                    r.balance(),
                    r.agentTiming(),
                    r.versions(),
                    r.machine(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty()));

    Runs.fails(new FalseFailovers(0), run, "no fault explains it");
  }
}
