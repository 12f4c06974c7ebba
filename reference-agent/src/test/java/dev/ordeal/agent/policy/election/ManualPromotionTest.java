package dev.ordeal.agent.policy.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.ClusterRecord;
import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.SynchronousMode;
import dev.ordeal.names.Lsn;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The cluster is on timeline 2, which its last leader, node2, has claimed. */
class ManualPromotionTest {
  private static final Action DEMOTE = new Action.Demote(StopMode.IMMEDIATE, false);

  /** node1 is a primary; the last leader was node2. */
  private static Seen primary(SynchronousMode mode, int timeline, String... standbys) {
    return Seen.replica()
        .primary()
        .noLeader()
        .claimed(2, 0)
        .timeline(timeline)
        .mode(mode, false, 1)
        .sync("node2", Set.of(standbys), mode == SynchronousMode.QUORUM ? 1 : 0);
  }

  private static void demotes(Seen seen) {
    assertThat(seen.decision().actions()).containsExactly(DEMOTE);
  }

  private static void takesTheKey(Seen seen) {
    assertThat(seen.decision().actions()).containsExactly(new Action.TakeLeaderKey());
  }

  @Test
  void a_manually_promoted_server_that_may_lack_writes_does_not_take_the_key() {
    demotes(primary(SynchronousMode.ON, 3, "node3"));
    demotes(primary(SynchronousMode.QUORUM, 3, "node1", "node3"));
  }

  @Test
  void a_former_synchronous_standby_or_an_asynchronous_server_takes_the_key() {
    takesTheKey(primary(SynchronousMode.ON, 3, "node1"));
    takesTheKey(primary(SynchronousMode.OFF, 3));
  }

  @Test
  void a_server_promoted_by_its_agent_takes_the_key_back() {
    takesTheKey(
        primary(SynchronousMode.QUORUM, 2, "node1", "node3")
            .record(ClusterRecord.after(Seen.leader().now())));
    takesTheKey(primary(SynchronousMode.QUORUM, 3, "node3").sync("node1", Set.of("node3"), 1));
  }

  /** Its WAL is longer because of its own writes, but may lack writes that node3 has. */
  @Test
  void more_wal_on_a_manual_timeline_wins_no_votes_and_blocks_no_member() {
    Seen byHand =
        Seen.replica()
            .noLeader()
            .claimed(2, 0)
            .timeline(3)
            .at(2000)
            .mode(SynchronousMode.QUORUM, false, 1)
            .sync("node2", Set.of("node1", "node3"), 1);
    assertThat(byHand.answers("node3", false, 1000).decision().actions()).isEmpty();
    assertThat(byHand.claimed(3, 0).decision().actions()).as("another node's claim").isEmpty();
    assertThat(
            byHand
                .history(new HistoryLine(2, new Lsn(500), "", Optional.empty(), Optional.empty()))
                .decision()
                .actions())
        .startsWith(new Action.TakeLeaderKey());
  }

  /** For instance a switchover to a node that was just promoted manually. */
  @Test
  void without_a_claim_the_cluster_is_on_the_first_timeline() {
    Seen replica =
        Seen.replica()
            .noLeader()
            .at(2000)
            .mode(SynchronousMode.QUORUM, false, 1)
            .sync("node2", Set.of("node1", "node3"), 1)
            .answers("node3", false, 1000);
    assertThat(replica.timeline(1).decision().actions()).startsWith(new Action.TakeLeaderKey());
    assertThat(replica.timeline(2).decision().actions()).isEmpty();
  }

  @Test
  void a_manually_promoted_leader_writes_the_key_sync_before_it_hands_over() {
    Seen seen =
        Seen.leader()
            .mode(SynchronousMode.QUORUM, false, 1)
            .sync("node2", Set.of("node1", "node3"), 1)
            .failoverRequest(Optional.empty(), Optional.of("node3"));
    assertThat(seen.decision().actions())
        .contains(new Action.WriteSync(SyncState.of("node1", Set.of(), 0, 3)));
  }
}
