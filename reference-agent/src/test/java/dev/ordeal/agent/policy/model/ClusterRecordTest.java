package dev.ordeal.agent.policy.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.Seen;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The store has the leader key at revision 5, {@code config} at 1 and {@code sync} at 3. */
class ClusterRecordTest {
  private static ClusterRecord record(String cluster, long epoch, String leader, long revision) {
    return new ClusterRecord(
        Optional.of(cluster),
        epoch,
        4,
        List.of(),
        false,
        Optional.of(new ClusterRecord.Leader(leader, revision)),
        1,
        SyncState.of(leader, Set.of("node1"), 0, revision),
        new TreeMap<>());
  }

  private static Seen synchronous() {
    return Seen.replica().mode(SynchronousMode.ON, false, 1).sync("node2", Set.of("node3"), 0);
  }

  @Test
  void it_follows_the_store_but_keeps_the_newest_timeline() {
    ClusterRecord after =
        ClusterRecord.after(synchronous().record(record("71", 0, "node3", 2)).claimed(2, 4).now());
    assertThat(after.leaderName()).contains("node2");
    assertThat(after.sync().standbys()).containsExactly("node3");
    assertThat(after.timeline()).isEqualTo(4);
    assertThat(after.members()).containsOnlyKeys("node1", "node2", "node3");
  }

  @Test
  void it_takes_nothing_from_an_outdated_store_until_a_new_epoch_begins() {
    ClusterRecord later = record("71", 0, "node3", 900);
    Seen seen = synchronous().record(later);
    assertThat(seen.now().isSyncLost()).isTrue();
    assertThat(ClusterRecord.after(seen.now())).isEqualTo(later);
    assertThat(seen.epoch(1).now().isSyncLost()).isFalse();
    assertThat(ClusterRecord.after(seen.now()).leader())
        .contains(new ClusterRecord.Leader("node2", 5));
  }

  @Test
  void it_learns_a_later_state_from_a_member_of_the_same_cluster() {
    Seen seen = synchronous().noLeader();
    seen.peersRecord(record("72", 1, "node3", 2)).answers("node3", false, 1000);
    assertThat(seen.now().isReadOutdated()).isFalse();
    assertThat(ClusterRecord.after(seen.now()).epoch()).isZero();
    seen.peersRecord(record("71", 1, "node3", 2)).answers("node3", false, 1000);
    assertThat(seen.now().isReadOutdated()).isTrue();
    assertThat(seen.nextCycle(Duration.ZERO).now().lastSync().leader()).contains("node3");
  }

  @Test
  void a_deleted_sync_key_is_remembered_unless_synchronous_mode_is_off() {
    Seen seen = Seen.replica().record(record("71", 0, "node2", 5));
    assertThat(ClusterRecord.after(seen.now()).sync().exists()).isFalse();
    assertThat(ClusterRecord.after(seen.mode(SynchronousMode.ON, false, 1).now()).sync().standbys())
        .containsExactly("node1");
  }

  @Test
  void a_timeline_is_not_claimed_twice_after_the_store_has_lost_its_claim() {
    assertThat(
            TimelineClaim.next(Seen.replica().record(record("71", 0, "node2", 5)).now()).timeline())
        .isEqualTo(5);
  }

  @Test
  void the_timeline_of_a_leader_is_recorded_before_the_history_has_it() {
    assertThat(ClusterRecord.after(Seen.leader().timeline(2).now()).timeline()).isEqualTo(2);
    assertThat(ClusterRecord.after(Seen.leader().timeline(2).noLeader().now()).timeline()).isZero();
  }
}
