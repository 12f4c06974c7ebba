package dev.ordeal.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.analysis.OverloadTest;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.evidence.Sensor;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class OldSessionsClosedTest {
  private static final Check ONE_SECOND = new OldSessionsClosed(Duration.ofSeconds(1));

  @Test
  void a_session_closed_in_time_passes() {
    Runs.passes(
        ONE_SECOND, Runs.failover().session(100, "long1", "node1").sessionClosed(12_900, "long1"));
  }

  @Test
  void a_session_closed_late_fails() {
    var run = Runs.failover().session(100, "long1", "node1").sessionClosed(14_000, "long1");
    Runs.fails(ONE_SECOND, run, "long1, served by node1, was closed 2 s after");
    assertThat(Runs.witnessNodes(ONE_SECOND, run)).containsExactly("node1");
  }

  @Test
  void an_overload_may_explain_a_late_closing_but_no_open_session() {
    var run = OverloadTest.busy(Runs.failover().session(100, "long1", "node1"), 99);
    Runs.fails(ONE_SECOND, run, "still open");
    Runs.cannotSay(ONE_SECOND, run.sessionClosed(13_500, "long1"), "overloaded");
  }

  @Test
  void a_session_that_stays_open_fails() {
    Runs.fails(ONE_SECOND, Runs.failover().session(100, "long1", "node1"), "still open");
  }

  @Test
  void a_session_that_a_pooler_moves_to_the_new_leader_ends_on_the_old_one() {
    Runs.passes(ONE_SECOND, movedAt(12_500, "node2"));
    Runs.fails(ONE_SECOND, movedAt(14_000, "node2"), "served by node1, was closed 2 s after");
    Runs.fails(ONE_SECOND, movedAt(12_500, "node1"), "still open");
  }

  @Test
  void a_session_may_stay_on_a_leader_that_gets_its_key_back_after_a_fast_failover() {
    Runs.fails(ONE_SECOND, regained(Map.of()), "still open");
    var run =
        regained(Map.of("fast_failover_timeout", 0.4))
            .commits("node1", 10_000, 11_000, CommitResult.SILENT, 1);
    String exception = "apart from 1 on a node that regained the key after a fast failover";
    Runs.cannotSay(ONE_SECOND, run, "lost the leader key, " + exception);
    Runs.passes(ONE_SECOND, run.session(100, "long2", "node1").sessionClosed(10_700, "long2"));
    assertThat(ONE_SECOND.judge(run.build()).words()).contains("All 1 sessions", exception);
  }

  @Test
  void a_session_that_outlasts_a_handover_of_unknown_cause_is_inconclusive() {
    Runs.cannotSay(
        ONE_SECOND,
        regained(Map.of("fast_failover_timeout", 0.4)),
        "long1 stayed open on node1, which may have lost the leader key by a fast failover");
  }

  @Test
  void a_key_that_was_free_excuses_no_session() {
    var run =
        regained(Map.of("fast_failover_timeout", 0.4))
            .commits("node1", 10_000, 11_000, CommitResult.SILENT, 1)
            .leader(10_500, "");
    Runs.fails(ONE_SECOND, run, "still open");
  }

  private static EvidenceBuilder regained(Map<String, Double> timing) {
    return new EvidenceBuilder()
        .run(run -> run.withSettings(new TreeMap<>(timing), run.proxyChecks()))
        .sensor(0, Sensor.LEADER_KEY, "store", 0)
        .leader(1, "node1")
        .session(100, "long1", "node1")
        .fault(10_000, 11_000, 1, "pause", "node1")
        .leader(10_600, "node2")
        .leader(11_000, "")
        .leader(11_100, "node1")
        .ended(20_000);
  }

  private static EvidenceBuilder movedAt(long sentMs, String node) {
    return Runs.failover()
        .session(100, "long1", "node1")
        .operation(
            sentMs,
            900,
            Event.PRIMARY,
            OperationKind.APPEND,
            ClientOutcome.OK,
            "long1",
            1,
            node,
            2,
            "long1");
  }

  @Test
  void a_session_open_before_the_time_is_up_is_inconclusive() {
    Runs.cannotSay(
        new OldSessionsClosed(Duration.ofSeconds(60)),
        Runs.failover().session(100, "long1", "node1"),
        "when the run ended");
  }

  @Test
  void without_an_old_session_the_check_is_inconclusive() {
    Runs.cannotSay(ONE_SECOND, Runs.failover(), "No long-lived session");
  }

  @Test
  void without_a_watch_the_check_is_inconclusive() {
    Runs.cannotSay(
        ONE_SECOND,
        Runs.withoutWatch().session(100, "long1", "node1").sessionClosed(12_900, "long1"),
        "not watched");
  }
}
