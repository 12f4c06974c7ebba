package dev.ordeal.agent.policy;

import static dev.ordeal.agent.policy.Decisions.decides;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.SynchronousMode;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** When a primary stops, and when it does not. */
class StoppingPrimaryTest {
  @Test
  void a_primary_that_another_node_leads_stops_at_once() {
    decides(
        Seen.leader().ledBy("node3"),
        "leadership-lost",
        new Action.Demote(StopMode.IMMEDIATE, false));
  }

  @Test
  void so_does_one_that_is_about_to_hand_over_and_still_takes_writes() {
    decides(Seen.leader().job(Job.Kind.HAND_OVER), "job-under-way");
    decides(
        Seen.leader().ledBy("node3").job(Job.Kind.HAND_OVER),
        "leadership-lost",
        new Action.Demote(StopMode.IMMEDIATE, false));
    decides(
        Seen.leader().leaseRunOut().job(Job.Kind.HAND_OVER),
        "lease-ran-out",
        new Action.Demote(StopMode.FAST, true));
    decides(
        Seen.leader().leaseRunOut().storeUnreachable().job(Job.Kind.HAND_OVER),
        "store-unreachable",
        new Action.Demote(StopMode.FAST, false, true));
    decides(Seen.leader().ledBy("node3").job(Job.Kind.DEMOTE), "job-under-way");
  }

  @Test
  void a_replica_that_restarts_is_not_taken_for_a_primary() {
    Seen replica = Seen.replica().server(ServerState.STOPPED).job(Job.Kind.RESTART);
    decides(replica.standbySignal(), "job-under-way");
    decides(
        Seen.replica().server(ServerState.STOPPED).job(Job.Kind.RESTART),
        "leadership-lost",
        new Action.Demote(StopMode.IMMEDIATE, false));
  }

  @Test
  void a_promotion_is_interrupted_when_another_node_leads() {
    decides(
        Seen.replica().ledBy("node3").job(Job.Kind.PROMOTE),
        "leadership-lost",
        new Action.Demote(StopMode.IMMEDIATE, false));
  }

  @Test
  void a_primary_whose_lease_ran_out_stops() {
    decides(Seen.leader().leaseRunOut(), "lease-ran-out", new Action.Demote(StopMode.FAST, true));
  }

  @Test
  void without_the_store_a_primary_runs_only_as_long_as_its_lease() {
    decides(Seen.leader().storeUnreachable(), "store-unreachable");
    decides(
        Seen.leader().storeUnreachable().leaseRunOut(),
        "store-unreachable",
        new Action.Demote(StopMode.FAST, false, true));
  }

  @Test
  void failsafe_mode_lets_a_primary_go_on_when_all_agree() {
    Seen seen = Seen.leader().storeUnreachable().leaseRunOut().settings(Settings.failsafe());
    assertThat(seen.decision().actions()).isNotEmpty();
    decides(seen.failsafeAgreed(), "store-unreachable");
  }

  @Test
  void if_not_all_agree_it_stops_after_retry_timeout_without_the_store() {
    Seen seen =
        Seen.leader()
            .storeUnreachable()
            .settings(Settings.failsafe())
            .failsafeList(Map.of("node1", "a", "node2", "b"));
    Duration retryTimeout = Settings.failsafe().timing().retryTimeout();
    decides(seen.lastReadBefore(retryTimeout.minusMillis(1)), "store-unreachable");
    decides(
        seen.lastReadBefore(retryTimeout),
        "store-unreachable",
        new Action.Demote(StopMode.FAST, false, true));
    decides(seen.failsafeAgreed(), "store-unreachable");
  }

  @Test
  void a_primary_in_crash_recovery_stops_when_another_node_leads() {
    decides(
        Seen.leader().ledBy("node3").server(ServerState.STARTING),
        "leadership-lost",
        new Action.Demote(StopMode.IMMEDIATE, false));
  }

  @Test
  void no_replica_stands_while_a_leader_announces_itself_by_failsafe_mode() {
    Seen seen = Seen.replica().noLeader().silent("node3");
    decides(seen, "leader-race", new Action.TakeLeaderKey(), new Action.Promote());
    decides(seen.toldByFailsafe("node2"), "leader-race");
    decides(seen.answers("node2", true, 1000), "leader-race");
  }

  @Test
  void a_leader_that_answers_as_a_replica_is_not_waited_for() {
    decides(
        Seen.replica()
            .noLeader()
            .silent("node3")
            .toldByFailsafe("node2")
            .answers("node2", false, 1000),
        "leader-race",
        new Action.TakeLeaderKey(),
        new Action.Promote());
  }

  /** The voter may have answered before it confirmed that leader's last commit. */
  @Test
  void a_candidate_that_needs_votes_waits_for_a_failsafe_leader_with_more_wal() {
    Seen seen =
        Seen.replica()
            .noLeader()
            .mode(SynchronousMode.QUORUM, false, 1)
            .sync("node2", Set.of("node1", "node3"), 1)
            .toldByFailsafe("node2")
            .answers("node3", false, 1000)
            .peersHaveUnreplayedWal(true);
    assertThat(seen.answers("node2", false, 1000).decision().takesKey()).isTrue();
    assertThat(seen.answers("node2", false, 1001).decision().reason())
        .endsWith("node2 is the leader in failsafe mode");
  }

  /** Its server may be stopping, with sessions that still commit. */
  @Test
  void a_leader_that_only_reports_no_primary_is_waited_for() {
    decides(
        Seen.replica()
            .noLeader()
            .silent("node3")
            .toldByFailsafe("node2")
            .answersWithoutPosition("node2"),
        "leader-race");
  }

  @Test
  void in_maintenance_mode_nothing_stops() {
    DynamicSettings paused = Settings.paused();
    decides(Seen.leader().settings(paused).storeUnreachable().leaseRunOut(), "store-unreachable");
    decides(Seen.leader().settings(paused).ledBy("node3"), "following");
    decides(Seen.replica().settings(paused).noLeader().silent("node3"), "leader-race");
  }
}
