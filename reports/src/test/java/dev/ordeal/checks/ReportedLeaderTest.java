package dev.ordeal.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.LeaderSource;
import dev.ordeal.evidence.Phase;
import dev.ordeal.evidence.Range;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.evidence.Sensor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs whose leader key could not be read. */
class ReportedLeaderTest {
  private static final Check WRITES_OUT = new WritesOut(Duration.ofSeconds(5));
  private static final Check NOT_MISROUTED = new WritesMisrouted(0);

  /** The status of {@code /replica} on a leader, for which {@code /primary} gives 200. */
  private static final int LEADS = 503;

  private static final int FOLLOWS = 200;

  /**
   * node1 loses power at 10 s. node2 commits from 13 s on and takes clients' writes from 13.4 s on,
   * but the polls report it only at 13.9 s.
   */
  private static EvidenceBuilder withoutAgents(LeaderSource source) {
    return new EvidenceBuilder()
        .nodes("node1", "node2")
        .phase(0, Phase.WARM_UP)
        .phase(19_980, Phase.COLLECT)
        .sensor(0, Sensor.LEADER_KEY, source.target(), 0)
        .leader(1, "node1")
        .fault(10_000, 15_000, 1, "power-off", "node1")
        .leader(13_900, "")
        .leader(13_900, "node2")
        .commits("node1", 0, 10_000, CommitResult.COMMITTED, 1)
        .commits("node1", 10_000, 20_000, CommitResult.REFUSED, 1)
        .commits("node2", 0, 13_000, CommitResult.READ_ONLY, 1)
        .commits("node2", 13_000, 20_000, CommitResult.COMMITTED, 2)
        .appends("node1", 10, 10_000, 10, 1)
        .failing(10_000, 13_400, 10, ClientOutcome.INDEFINITE)
        .appends("node2", 13_400, 20_000, 10, 2)
        .routed("node2", 0, 13_200, false)
        .routed("node2", 13_200, 20_000, true)
        .server("node1", 15_000, 20_000, "REPLICA", 2, true)
        .server("node2", 13_000, 20_000, "PRIMARY", 2, false)
        .rows(19_990, "node2", "w1", new Range(0, 9_990), new Range(13_400, 19_990))
        .ended(20_000);
  }

  private static EvidenceBuilder failover(LeaderSource source) {
    return source == LeaderSource.SERVERS
        ? withoutAgents(source)
        : withoutAgents(source)
            .replicaStatus("node1", 0, 10_000, LEADS)
            .replicaStatus("node2", 0, 12_500, FOLLOWS)
            .replicaStatus("node2", 12_500, 20_000, LEADS);
  }

  @ParameterizedTest
  @EnumSource(names = {"AGENTS", "SERVERS"})
  void a_clean_failover_keeps_the_promises_of_a_power_loss(LeaderSource source) {
    for (Check check :
        List.of(
            WRITES_OUT,
            new LeadersAtOnce(1),
            NOT_MISROUTED,
            new AcknowledgedWritesLost(0, 0),
            new EveryNodeStreamsAgain(Duration.ofSeconds(2)),
            new FalseFailovers(0))) {
      Runs.passes(check, failover(source));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"AGENTS", "SERVERS"})
  void only_the_phases_after_the_promotion_are_known(LeaderSource source) {
    for (String phase : List.of("detection", "election", "promotion")) {
      assertThat(Runs.figure(WRITES_OUT, failover(source), phase)).isNaN();
    }
    assertThat(Runs.figure(WRITES_OUT, failover(source), "routing")).isEqualTo(0.198);
    assertThat(Runs.figure(WRITES_OUT, failover(source), "client")).isEqualTo(0.202);
  }

  @ParameterizedTest
  @EnumSource(names = {"AGENTS", "SERVERS"})
  void writes_on_the_replaced_leader_are_misrouted(LeaderSource source) {
    Runs.fails(
        NOT_MISROUTED, failover(source).appends("node1", 17_000, 17_050, 10, 1), "node1 served 5");
  }

  @Test
  void writes_on_a_node_whose_agent_denies_to_lead_are_misrouted() {
    var run = failover(LeaderSource.AGENTS).appends("node2", 12_000, 12_050, 10, 2);

    Runs.fails(NOT_MISROUTED, run, "node2 served 5");
  }

  @Test
  void writes_while_no_agent_answers_are_inconclusive() {
    Runs.cannotSay(NOT_MISROUTED, withoutAgents(LeaderSource.AGENTS), "did not report whether");
  }

  @Test
  void a_busy_agent_may_miss_samples_for_a_few_seconds() {
    var run =
        withoutAgents(LeaderSource.AGENTS)
            .replicaStatus("node1", 0, 7_000, LEADS)
            .replicaStatus("node2", 16_000, 20_000, LEADS);

    Runs.passes(NOT_MISROUTED, run);
    Runs.cannotSay(
        NOT_MISROUTED, run.replicaStatus("node2", 9_000, 9_100, LEADS), "did not report");
  }

  @Test
  void a_session_may_have_outlived_the_key_for_longer_than_the_polls_show() {
    var run =
        failover(LeaderSource.AGENTS).session(100, "long1", "node1").sessionClosed(14_000, "long1");

    Runs.cannotSay(new OldSessionsClosed(Duration.ofSeconds(1)), run, "unknown when node1 lost");
    Runs.passes(new OldSessionsClosed(Duration.ofSeconds(5)), run);
  }

  @Test
  void without_a_proxy_there_is_no_routing_phase() {
    var run =
        failover(LeaderSource.AGENTS)
            .run(old ->
                new RunDescription(
                    old.schema(),
                    old.scenario(),
                    old.scenarioFile(),
                    old.scenarioSha256(),
                    old.incident(),
                    old.environment(),
                    old.agent(),
                    old.world(),
                    old.seed(),
                    old.startedAt(),
                    old.nodes(),
                    old.storeMembers(),
                    List.of(),
                    0,
                    old.balance(),
                    old.agentTiming(),
                    old.versions(),
                    old.machine(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty()));

    assertThat(WRITES_OUT.judge(run.build()).figures()).noneMatch(f -> f.name().equals("routing"));
    assertThat(Runs.figure(WRITES_OUT, run, "client")).isEqualTo(0.4);
  }

  @Test
  void writes_while_two_agents_claim_to_lead_are_inconclusive() {
    var run = failover(LeaderSource.AGENTS).replicaStatus("node1", 17_000, 18_000, LEADS);

    Runs.cannotSay(NOT_MISROUTED, run, "whether it was the only leader");
  }

  @Test
  void writes_while_two_servers_commit_on_one_timeline_are_inconclusive() {
    var run = failover(LeaderSource.SERVERS).appends("node1", 17_000, 17_050, 10, 2);

    Runs.cannotSay(NOT_MISROUTED, run, "whether it was the only leader");
  }

  @Test
  void a_timeline_number_may_be_used_again_after_its_server_is_gone() {
    var run =
        polled(LeaderSource.SERVERS)
            .appends("node1", 10, 5_000, 10, 2)
            .appends("node2", 9_000, 15_000, 10, 2);

    Runs.passes(NOT_MISROUTED, run);
  }

  /** The polls report node1 at the start, and never another leader. */
  private static EvidenceBuilder polled(LeaderSource source) {
    return new EvidenceBuilder()
        .nodes("node1", "node2")
        .sensor(0, Sensor.LEADER_KEY, source.target(), 0)
        .leader(1, "node1")
        .ended(20_000);
  }

  /** The agent of node1 denies to lead from 5 s to 15 s. */
  private static EvidenceBuilder interrupted() {
    return polled(LeaderSource.AGENTS)
        .replicaStatus("node1", 0, 5_000, LEADS)
        .replicaStatus("node1", 5_000, 15_000, FOLLOWS)
        .replicaStatus("node1", 15_000, 20_000, LEADS);
  }

  @Test
  void a_silent_node_may_have_led_while_no_other_did() {
    for (Check check : List.of(new LeaderChanges(0, 0), new FalseFailovers(0))) {
      Runs.cannotSay(check, interrupted(), "unknown whether node2 was the leader from 4.902 s");
      Runs.passes(check, interrupted().replicaStatus("node2", 0, 20_000, FOLLOWS));
    }
  }

  @Test
  void a_silent_server_may_have_led_while_no_other_did() {
    var run =
        polled(LeaderSource.SERVERS)
            .server("node1", 0, 5_000, "PRIMARY", 1, false)
            .server("node1", 5_000, 20_000, "REPLICA", 1, false);

    Runs.cannotSay(new LeaderChanges(0, 0), run, "unknown whether node2 was the leader");
  }

  @Test
  void a_node_without_power_cannot_lead_but_one_with_a_slow_link_can() {
    var check = new LeaderChanges(0, 0);

    Runs.passes(check, interrupted().fault(4_000, 16_000, 1, "power-off", "node2"));
    Runs.cannotSay(
        check,
        interrupted().fault(4_000, 16_000, 1, "slow", "link node2->etcd1:2379"),
        "unknown whether node2 was the leader");
  }

  @Test
  void a_leader_that_the_polls_missed_is_a_gap() {
    var run =
        interrupted()
            .replicaStatus("node2", 0, 6_000, FOLLOWS)
            .replicaStatus("node2", 6_000, 14_000, LEADS)
            .replicaStatus("node2", 14_000, 20_000, FOLLOWS);

    Runs.cannotSay(new LeaderChanges(0, 0), run, "unknown whether node2 was the leader");
  }

  @Test
  void a_short_silence_of_all_agents_hides_no_change_if_the_timeline_stays() {
    var run =
        polled(LeaderSource.AGENTS)
            .replicaStatus("node1", 0, 5_000, LEADS)
            .replicaStatus("node1", 8_000, 20_000, LEADS);

    Runs.passes(new LeaderChanges(0, 0), run);
  }

  @Test
  void the_only_node_with_power_may_be_silent_before_it_reports_to_lead() {
    var run =
        withoutAgents(LeaderSource.AGENTS)
            .replicaStatus("node1", 0, 10_000, LEADS)
            .replicaStatus("node2", 13_900, 20_000, LEADS);

    Runs.passes(new LeaderChanges(0, 1), run);
  }

  /** node2 is a primary from 13 s on, which the polls report at 15 s. The agents have no ttl. */
  private static EvidenceBuilder reportedLate() {
    return polled(LeaderSource.SERVERS)
        .run(run -> run.withSettings(new TreeMap<>(), Optional.empty()))
        .server("node1", 0, 13_000, "PRIMARY", 1, false)
        .server("node2", 0, 13_000, "REPLICA", 1, true)
        .server("node2", 13_000, 14_000, "PRIMARY", 2, false)
        .leader(15_000, "")
        .leader(15_000, "node2");
  }

  private static EvidenceBuilder promotedOnce() {
    return reportedLate().server("node2", 14_000, 20_000, "PRIMARY", 2, false);
  }

  @Test
  void the_cause_of_a_failover_is_sought_at_the_promotion_and_not_at_its_report() {
    var check = new FalseFailovers(0);

    Runs.fails(check, promotedOnce().fault(14_000, 16_000, 1, "cut", "node1"), "no fault explains");
    Runs.passes(check, promotedOnce().fault(10_000, 14_000, 1, "cut", "node1"));
    Runs.cannotSay(check, promotedOnce().fault(5_000, 12_000, 1, "cut", "node1"), "`ttl`");
  }

  @Test
  void a_promoted_server_may_reject_writes_at_first() {
    var run = promotedOnce().commits("node2", 0, 15_500, CommitResult.READ_ONLY, 1);

    Runs.passes(new LeaderChanges(0, 1), run);
  }

  @Test
  void the_first_of_two_promotions_before_one_report_is_a_gap() {
    var run =
        reportedLate()
            .commits("node2", 14_000, 14_500, CommitResult.READ_ONLY, 2)
            .server("node2", 14_500, 20_000, "PRIMARY", 3, false);

    Runs.cannotSay(new LeaderChanges(0, 1), run, "unknown whether node2 was the leader from 13");
  }
}
