package dev.ordeal.agent.policy.rules;

import static dev.ordeal.agent.policy.Decisions.decides;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.MemoryUpdate;
import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.Settings;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.AgentMemory;
import dev.ordeal.agent.policy.model.ClusterRecord;
import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.SynchronousMode;
import dev.ordeal.agent.policy.model.Tags;
import dev.ordeal.names.Lsn;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which node takes a free key. */
class LeaderRaceTest {
  @Test
  void a_replica_takes_a_free_key_when_no_member_is_ahead() {
    decides(
        Seen.replica().noLeader().silent("node2").answers("node3", false, 1000),
        "leader-race",
        new Action.TakeLeaderKey(),
        new Action.Promote());
  }

  @Test
  void a_replica_stays_out_when_another_is_ahead() {
    Seen seen = Seen.replica().noLeader().answers("node3", false, 1001);
    decides(seen, "leader-race");
    assertThat(seen.decision().reason()).contains("Wal position of node3 is ahead");
  }

  /**
   * After a switchover the last leader waits for the standby, which has every acknowledged write.
   */
  @Test
  void a_restarted_synchronous_standby_does_not_wait_for_a_last_leader_that_is_ahead() {
    Seen seen =
        Seen.replica()
            .mode(SynchronousMode.ON, false, 1)
            .sync("node2", Set.of("node1"), 0)
            .noLeader()
            .remembers(AgentMemory.NONE)
            .answers("node2", false, 1001);
    assertThat(seen.decision().reason()).contains("may accept writes for another");
  }

  /** node1 has released the key after a crash, and its server is back as a replica. */
  private static Seen afterCrash(long positionOfNode2) {
    return Seen.leader()
        .remembers(MemoryUpdate.after(Seen.leader().now()))
        .settings(Settings.failingOverAtOnce())
        .replicaServer()
        .noLeader()
        .answers("node2", false, positionOfNode2);
  }

  @Test
  void a_primary_that_is_replaced_at_once_lets_an_eligible_node_go_first_for_two_seconds() {
    Seen seen = afterCrash(1000);
    decides(seen, "leader-race");
    assertThat(seen.decision().reason()).contains("lets another eligible node go first");

    Duration headStart = Duration.ofSeconds(2);
    AgentMemory memory = MemoryUpdate.after(seen.later(headStart.negated()).now());
    decides(
        afterCrash(1000).remembers(memory),
        "leader-race",
        new Action.TakeLeaderKey(),
        new Action.Promote());
  }

  @Test
  void a_primary_that_is_replaced_at_once_does_not_wait_for_a_node_that_waits_for_it() {
    decides(afterCrash(999), "leader-race", new Action.TakeLeaderKey(), new Action.Promote());
  }

  @Test
  void a_replica_stays_out_while_a_primary_answers() {
    decides(Seen.replica().noLeader().answers("node2", true, 1000), "leader-race");
  }

  @Test
  void a_replica_that_lags_too_much_does_not_stand() {
    decides(
        Seen.replica().noLeader().at(1000 - 2_000_000).answers("node3", false, 0), "leader-race");
  }

  @Test
  void a_greater_priority_wins_among_equals() {
    decides(
        Seen.replica()
            .noLeader()
            .answers("node3", false, 1000, new Tags(Map.of("failover_priority", 2))),
        "leader-race");
  }

  @Test
  void the_priority_of_a_node_that_has_handed_over_does_not_count() {
    Seen seen =
        Seen.replica()
            .noLeader()
            .failoverRequest(Optional.of("node3"), Optional.empty())
            .answers("node3", false, 1000, new Tags(Map.of("failover_priority", 2)));
    assertThat(seen.decision().actions()).startsWith(new Action.TakeLeaderKey());
  }

  @Test
  void a_node_that_may_not_be_promoted_never_stands() {
    decides(
        Seen.replica().noLeader().tagged(Map.of("nofailover", true)).silent("node3"),
        "leader-race");
  }

  @Test
  void in_synchronous_mode_only_a_synchronous_standby_stands() {
    decides(
        Seen.replica()
            .noLeader()
            .mode(SynchronousMode.ON, false, 1)
            .sync("node2", Set.of("node3"), 0)
            .silent("node3"),
        "leader-race");
    decides(
        Seen.replica()
            .noLeader()
            .mode(SynchronousMode.ON, false, 1)
            .sync("node2", Set.of("node1"), 0)
            .silent("node3"),
        "leader-race",
        new Action.TakeLeaderKey(),
        new Action.WriteSync(SyncState.of("node1", Set.of(), 0, 3)),
        new Action.SetSynchronousNames(""),
        new Action.Promote());
  }

  @Test
  void in_quorum_mode_enough_voters_must_have_been_reached() {
    Seen seen =
        Seen.replica()
            .noLeader()
            .mode(SynchronousMode.QUORUM, false, 1)
            .sync("node2", Set.of("node1", "node3"), 1);
    decides(seen.silent("node3"), "leader-race");
    decides(seen.answersWithoutPosition("node3"), "leader-race");
    decides(
        seen.answers("node3", false, 900),
        "leader-race",
        new Action.TakeLeaderKey(),
        new Action.WriteSync(SyncState.of("node1", Set.of(), 0, 3)),
        new Action.SetSynchronousNames(""),
        new Action.Promote());
  }

  /** The last leader is no voter: while it still replays it reports too low a position. */
  @Test
  void in_quorum_mode_the_vote_of_the_last_leader_suffices() {
    Seen handedOver =
        Seen.replica()
            .noLeader()
            .mode(SynchronousMode.QUORUM, false, 1)
            .failoverRequest(Optional.of("node1"), Optional.of("node3"))
            .sync("node1", Set.of("node2", "node3"), 1)
            .answers("node3", false, 1000);
    decides(handedOver.answers("node2", false, 1000), "leader-race");
    decides(handedOver.silent("node2"), "leader-race");
    Seen voter =
        Seen.replica()
            .noLeader()
            .mode(SynchronousMode.QUORUM, false, 1)
            .sync("node2", Set.of("node1", "node3"), 1)
            .silent("node3");
    assertThat(voter.answers("node2", false, 1000).decision().actions())
        .startsWith(new Action.TakeLeaderKey());
    decides(voter.answers("node2", false, 1001), "leader-race");
  }

  @Test
  void check_timeline_protects_the_writes_of_a_node_whose_watchdog_has_failed() {
    Seen seen = Seen.replica().noLeader().silent("node2").settings(Settings.checkingTimelines());
    assertThat(
            seen.peersWithoutWatchdog().answersOn(2, "node3", 1000, Tags.NONE).decision().reason())
        .contains("My timeline is behind");
  }

  /** The other member waits, because only the last leader has the newest WAL. */
  @Test
  void a_last_leader_that_is_ahead_of_all_others_leads_again() {
    Seen handedOver =
        Seen.replica()
            .noLeader()
            .silent("node2")
            .failoverRequest(Optional.of("node1"), Optional.empty())
            .answers("node3", false, 1000);
    decides(handedOver, "leader-race");
    assertThat(handedOver.answers("node3", false, 999).decision().actions())
        .startsWith(new Action.TakeLeaderKey());
  }

  /** Otherwise the two would wait for each other forever. */
  @Test
  void a_node_that_is_ahead_but_may_not_lead_does_not_block_others() {
    Seen ahead = Seen.replica().noLeader().answers("node3", false, 2000);
    decides(ahead, "leader-race");
    decides(
        ahead
            .settings(Settings.failsafe())
            .failsafeList(Map.of("node1", "http://node1:8008/", "node2", "http://node2:8008/")),
        "leader-race",
        new Action.TakeLeaderKey(),
        new Action.Promote());
    Seen left = Seen.replica().noLeader().timeline(2).answers("node3", false, 2000);
    // With the history of timeline 1 it is no obstacle either, see WalDivergedTest.
    decides(left, "leader-race");
    decides(
        left.settings(Settings.checkingTimelines()),
        "leader-race",
        new Action.TakeLeaderKey(),
        new Action.Promote());
  }

  @Test
  void a_node_with_an_expired_lease_does_not_take_the_key() {
    decides(Seen.replica().noLeader().leaseRunOut().answers("node3", false, 1000), "leader-race");
  }

  /**
   * A leader cut off from the store during its promotion wrote no history; its replicas are on its
   * timeline.
   */
  @Test
  void a_newer_timeline_of_a_possible_leader_counts_before_it_is_in_the_history() {
    Seen onTheOld = Seen.replica().noLeader().at(2000).answersOn(2, "node3", 1000, Tags.NONE);
    assertThat(onTheOld.decision().actions()).startsWith(new Action.TakeLeaderKey());
    onTheOld.settings(Settings.checkingTimelines());
    decides(onTheOld, "leader-race");
    assertThat(
            onTheOld
                .answersOn(2, "node3", 1000, new Tags(Map.of("nofailover", true)))
                .decision()
                .actions())
        .startsWith(new Action.TakeLeaderKey());
    Seen onTheNew = Seen.replica().noLeader().timeline(2).at(1000).answers("node3", false, 2000);
    decides(onTheNew, "leader-race");
    assertThat(onTheNew.settings(Settings.checkingTimelines()).decision().actions())
        .startsWith(new Action.TakeLeaderKey());
  }

  @Test
  void in_quorum_mode_a_voter_on_an_old_timeline_is_not_ahead() {
    Seen onTheNew =
        Seen.replica()
            .noLeader()
            .mode(SynchronousMode.QUORUM, false, 1)
            .sync("node2", Set.of("node1", "node3"), 1)
            .claimed(2, 0)
            .history(new HistoryLine(1, new Lsn(500), "", Optional.empty(), Optional.empty()))
            .timeline(2)
            .at(1000)
            .answers("node3", false, 2000);
    // Its unreplayed WAL may be of the new timeline.
    decides(onTheNew, "leader-race");
    onTheNew
        .referenceAgent("node3")
        .published("node3", Map.of("agent", "reference", "receive_lsn", 2000))
        .peersHaveUnreplayedWal(false)
        .answers("node3", false, 2000);
    assertThat(onTheNew.decision().actions()).startsWith(new Action.TakeLeaderKey());
  }

  @Test
  void a_leader_that_switched_over_does_not_wait_for_a_node_outside_the_failsafe_list() {
    Seen former =
        Seen.replica()
            .noLeader()
            .released()
            .settings(Settings.failsafe())
            .failoverRequest(Optional.of("node1"), Optional.empty())
            .answers("node2", false, 1_000_000);

    decides(
        former.failsafeList(Map.of("node1", "http://node1:8008/", "node2", "http://node2:8008/")),
        "leader-race");
    assertThat(former.failsafeList(Map.of("node1", "http://node1:8008/")).decision().promotes())
        .isTrue();
  }

  /** Otherwise the former leader would wait for it, and no other member may lead. */
  @Test
  void a_candidate_that_may_not_be_promoted_is_not_waited_for() {
    Seen handedOver =
        Seen.replica()
            .noLeader()
            .silent("node2")
            .failoverRequest(Optional.of("node1"), Optional.of("node3"))
            .answers("node3", false, 1000);
    Seen synchronous =
        handedOver.mode(SynchronousMode.ON, false, 1).sync("node1", Set.of("node3"), 0);
    decides(synchronous, "leader-race");
    assertThat(
            synchronous
                .sync("node1", Set.of(), 0)
                .answers("node3", false, 999)
                .decision()
                .actions())
        .startsWith(new Action.TakeLeaderKey());
  }

  /** A leader that refused to hand over to it may have died before it cleared the request. */
  @Test
  void a_candidate_on_an_old_timeline_does_not_stand_with_check_timeline() {
    Seen requested =
        Seen.replica()
            .noLeader()
            .silent("node2")
            .silent("node3")
            .failoverRequest(Optional.of("node2"), Optional.of("node1"))
            .history(new HistoryLine(1, new Lsn(900), "", Optional.empty(), Optional.empty()));
    assertThat(requested.decision().actions()).startsWith(new Action.TakeLeaderKey());
    Seen checked = requested.settings(Settings.checkingTimelines());
    decides(checked, "leader-race");
    assertThat(checked.decision().reason()).contains("My timeline is behind");
  }

  @Test
  void with_check_timeline_all_members_must_answer_once_the_history_is_lost() {
    Seen seen = Seen.replica().settings(Settings.checkingTimelines());
    seen.record(ClusterRecord.after(seen.now())).noLeader().silent("node2");
    seen.answers("node3", false, 1000);
    assertThat(seen.decision().actions()).startsWith(new Action.TakeLeaderKey());
    assertThat(seen.neverLed().decision().actions())
        .as("the key status shows nothing about the history")
        .startsWith(new Action.TakeLeaderKey());

    assertThat(seen.record(ClusterRecord.after(Seen.replica().history().now())).decision().reason())
        .contains("/history in the DCS is missing or outdated, and node2 may be on a later");
    assertThat(seen.answersWithoutPosition("node2").decision().reason()).contains("node2 may be");
    assertThat(seen.answersOn(2, "node2", 1000, Tags.NONE).decision().reason())
        .contains("My timeline is behind");
    assertThat(seen.answers("node2", false, 1000).decision().actions())
        .contains(new Action.TakeLeaderKey());
  }

  @Test
  void with_check_timeline_the_first_leader_writes_an_empty_history() {
    Seen leader = Seen.leader();
    assertThat(leader.decision().actions()).doesNotContain(new Action.WriteHistory());
    leader.settings(Settings.checkingTimelines());
    assertThat(leader.decision().actions()).contains(new Action.WriteHistory());
    assertThat(leader.history().decision().actions()).doesNotContain(new Action.WriteHistory());
  }
}
