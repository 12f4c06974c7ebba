package dev.ordeal.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.ProxyChecks;
import dev.ordeal.evidence.Reach;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class OutageSettingsTest {
  private static final ProxyChecks USUAL = new ProxyChecks(3, 3, 3, 2, 3, true);

  /** Detection 28 s, election 0.1 s, promotion 0.9 s, routing 5 s, and then the client phase. */
  private static EvidenceBuilder failover(long clientMs) {
    long back = 44_000 + clientMs;
    return withoutProxy(back)
        .routed("node2", 0, 44_000, false)
        .routed("node2", 44_000, back + 1_000, true);
  }

  private static EvidenceBuilder withoutProxy(long backMs) {
    return new EvidenceBuilder()
        .leader(1, "node1")
        .fault(10_000, backMs, 1, "power-off", "node1")
        .leader(38_000, "")
        .leader(38_100, "node2")
        .commits("node2", 0, 39_000, CommitResult.READ_ONLY, 1)
        .commits("node2", 39_000, backMs + 1_000, CommitResult.COMMITTED, 2)
        .appends("node1", 0, 10_000, 50, 1)
        .failing(10_000, backMs, 50, ClientOutcome.INDEFINITE)
        .appends("node2", backMs, backMs + 1_000, 50, 2)
        .ended(backMs + 1_000);
  }

  private static EvidenceBuilder with(EvidenceBuilder run, ProxyChecks checks) {
    return run.run(each -> each.withSettings(each.agentTiming(), Optional.of(checks)));
  }

  private static String explanation(EvidenceBuilder run) {
    return new WritesOut(Duration.ofSeconds(30)).judge(run.build()).words();
  }

  @Test
  void the_longest_phases_come_first_with_their_settings() {
    assertThat(explanation(with(failover(50), USUAL)))
        .containsSubsequence(
            "the promise allows 30 s. The detection phase took 28",
            "the leader key expires `ttl` (30 s) after its last renewal. The routing phase took"
                + " 4.998 s",
            "HAProxy marks the new primary up after `inter` (3 s) × `rise` (2).")
        .doesNotContain("loop_wait", "promotion", "`fall`");
  }

  @Test
  void a_key_that_was_never_free_is_explained_by_fast_failover() {
    var timing = new TreeMap<>(Map.of("ttl", 30.0, "fast_failover_timeout", 20.0));
    var run = failover(50).run(each -> each.withSettings(timing, Optional.of(USUAL)));
    assertThat(explanation(run)).contains("`ttl` (30 s)");
    run.leader(37_000, "node2").commits("node1", 10_000, 38_000, CommitResult.SILENT, 1);
    assertThat(explanation(run))
        .contains("the standbys vote after `fast_failover_timeout` (20 s) of silence")
        .doesNotContain("`ttl`");
  }

  @Test
  void the_ballot_adds_to_the_timeout_of_fast_failover() {
    assertThat(takenOverAt(10_600))
        .contains(": the standbys vote after")
        .doesNotContain("longer than");
    assertThat(takenOverAt(10_900)).contains("longer than the settings explain (the standbys vote");
  }

  /** The leader falls silent at 10 s, with a {@code fast_failover_timeout} of 100 ms. */
  private static String takenOverAt(long atMs) {
    var timing = new TreeMap<>(Map.of("fast_failover_timeout", 0.1));
    var run =
        new EvidenceBuilder()
            .run(each -> each.withSettings(timing, Optional.empty()))
            .leader(1, "node1")
            .fault(10_000, 12_000, 1, "power-off", "node1")
            .leader(atMs, "node2")
            .commits("node1", 10_000, 12_000, CommitResult.SILENT, 1)
            .commits("node2", 11_000, 12_000, CommitResult.COMMITTED, 2)
            .appends("node1", 0, 10_000, 50, 1)
            .failing(10_000, 11_000, 50, ClientOutcome.INDEFINITE)
            .appends("node2", 11_000, 12_000, 50, 2)
            .ended(12_000);
    return new WritesOut(Duration.ofMillis(500)).judge(run.build()).words();
  }

  @Test
  void the_last_report_of_the_leader_says_why_the_lease_decided() {
    var run =
        failover(50)
            .add(agentAnswer(9_000_000_000L))
            .add(
                new Event.FastFailoverSample(
                    9_000_000_000L, "node1", Optional.of("node3 runs Patroni"), Optional.of(0.4)));
    assertThat(explanation(run)).contains("Fast failover was not available: node3 runs Patroni");
    assertThat(explanation(run.add(agentAnswer(9_500_000_000L)))).doesNotContain("Fast failover");
  }

  private static Event agentAnswer(long atNs) {
    return new Event.AgentSample(
        atNs,
        atNs,
        "node1",
        Reach.ANSWERED,
        Optional.of(200),
        Optional.of(503),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  @Test
  void no_setting_is_blamed_for_a_key_that_was_overwritten() {
    var timing = new TreeMap<>(Map.of("ttl", 30.0, "fast_failover_timeout", 20.0));
    var run = failover(50).run(each -> each.withSettings(timing, Optional.of(USUAL)));
    assertThat(explanation(run.leader(37_000, "node2")))
        .contains("The detection phase took 27")
        .doesNotContain("`ttl`", "`fast_failover_timeout`");
  }

  @Test
  void a_promise_that_held_gets_no_advice() {
    var verdict = new WritesOut(Duration.ofSeconds(40)).judge(with(failover(50), USUAL).build());
    assertThat(verdict.words()).doesNotContain("`ttl`");
  }

  @Test
  void intervals_that_differ_from_inter_are_named() {
    assertThat(explanation(with(failover(50), new ProxyChecks(3, 1, 5, 3, 3, true))))
        .contains("after `downinter` (5 s) + `fastinter` (1 s) × (`rise` (3) − 1)");
  }

  @Test
  void sessions_that_the_proxy_keeps_explain_a_long_client_phase() {
    assertThat(explanation(with(failover(60_000), new ProxyChecks(3, 3, 3, 2, 3, false))))
        .contains("`inter` (3 s) × `fall` (3), and without `on-marked-down shutdown-sessions`")
        .doesNotContain("longer than the settings explain");
  }

  @Test
  void a_proxy_that_had_closed_the_old_sessions_does_not_explain_the_client_phase() {
    var run = with(failover(8_000), USUAL).routed("node1", 0, 19_000, true);

    assertThat(explanation(run)).contains("marks the old primary down");
    assertThat(explanation(run.routed("node1", 19_000, 50_000, false)))
        .contains("The client phase took 8")
        .doesNotContain("marks the old primary down");
  }

  @Test
  void a_setting_is_not_blamed_for_more_than_it_can_cause() {
    var run =
        failover(50)
            .run(each -> each.withSettings(new TreeMap<>(Map.of("ttl", 5.0)), Optional.empty()));
    assertThat(explanation(run))
        .contains("longer than the settings explain (the leader key expires `ttl` (5 s)");
  }

  @Test
  void settings_that_the_run_did_not_record_are_not_named() {
    assertThat(explanation(failover(50))).contains("The routing phase").doesNotContain("HAProxy");
  }

  @Test
  void times_that_a_step_changed_are_not_named() {
    var run = failover(50).fault(2_000, 2_100, 2, "reconfigure", "node1");
    assertThat(explanation(run)).contains("The detection phase").doesNotContain("`ttl`");
  }

  @Test
  void the_settings_of_unobserved_phases_are_named_without_a_time() {
    assertThat(explanation(with(withoutProxy(44_050), USUAL)))
        .contains("Not every phase was observed; these settings apply: HAProxy marks the new")
        .doesNotContain("The routing phase");
  }

  private static EvidenceBuilder sameLeader() {
    return new EvidenceBuilder()
        .leader(1, "node1")
        .fault(10_000, 45_000, 1, "exec", "node1")
        .appends("node1", 0, 10_000, 50, 1)
        .failing(10_000, 45_000, 50, ClientOutcome.DEFINITE)
        .appends("node1", 45_000, 46_000, 50, 1)
        .ended(46_000);
  }

  @Test
  void no_replica_and_no_expiry_is_blamed_if_the_leader_takes_its_key_again() {
    assertThat(explanation(sameLeader().leader(30_000, "").leader(44_900, "node1")))
        .contains("The election phase took 14.9 s")
        .doesNotContain("loop_wait", "`ttl`");
  }

  @Test
  void a_server_that_committed_throughout_is_not_said_to_have_refused_writes() {
    assertThat(explanation(sameLeader().commits("node1", 0, 46_000, CommitResult.COMMITTED, 1)))
        .contains("although node1 committed direct test writes throughout")
        .doesNotContain("accepted writes again");
  }
}
