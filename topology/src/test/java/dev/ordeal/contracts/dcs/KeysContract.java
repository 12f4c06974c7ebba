package dev.ordeal.contracts.dcs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.Epoch;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.ManualFailover;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.TimelineClaim;
import dev.ordeal.agent.policy.model.UnfencedLeader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** All keys except the leader key: writes at a revision and consistent reads. */
public interface KeysContract extends StoreFixture {
  @Test
  default void a_new_cluster_has_no_keys() {
    at(place -> {
      place.otherCluster().writeInitialize("72");
      StoreView view = place.dcs().read();
      assertThat(view.initialize()).isEmpty();
      assertThat(view.leader()).isEmpty();
      assertThat(view.members()).isEmpty();
      assertThat(view.configuration().value()).isEmpty();
      assertThat(view.configuration().revision()).isZero();
      assertThat(view.failover()).isEmpty();
    });
  }

  @Test
  default void sync_is_written_at_its_revision_only() {
    at(place -> {
      Dcs dcs = place.dcs();
      dcs.takeLeaderKey("node1", dcs.grantLease(LONG_LEASE).id(), TimelineClaim.NONE);
      OptionalLong first = dcs.writeSync(SyncState.of("node1", List.of("node2"), 0, 0), "node1");
      assertThat(first).isPresent();
      assertThat(dcs.writeSync(SyncState.of("node1", List.of("node3"), 0, 0), "node1")).isEmpty();
      assertThat(place.another().read().sync())
          .isEqualTo(SyncState.of("node1", List.of("node2"), 0, first.getAsLong()));
      SyncState quorum = SyncState.of("node1", List.of("node2", "node3"), 1, first.getAsLong());
      OptionalLong second = dcs.writeSync(quorum, "node1");
      assertThat(second).isPresent();
      assertThat(place.another().read().sync())
          .isEqualTo(SyncState.of("node1", List.of("node2", "node3"), 1, second.getAsLong()));
      assertThat(place.another().deleteSync(second.getAsLong(), "node2")).as("no leader").isFalse();
      assertThat(dcs.deleteSync(first.getAsLong(), "node1")).isFalse();
      assertThat(dcs.deleteSync(second.getAsLong(), "node1")).isTrue();
      assertThat(dcs.deleteSync(second.getAsLong(), "node1")).isFalse();
      assertThat(dcs.read().sync()).isEqualTo(SyncState.ABSENT);
      assertThat(dcs.writeSync(SyncState.of("node1", List.of(), 0, 0), "node1")).isPresent();
    });
  }

  @Test
  default void the_configuration_is_replaced_at_its_revision_only() {
    at(place -> {
      Dcs dcs = place.dcs();
      assertThat(dcs.replaceConfiguration(Map.of("ttl", 20), 7)).isFalse();
      assertThat(dcs.replaceConfiguration(Map.of("ttl", 20), 0)).isTrue();
      assertThat(dcs.replaceConfiguration(Map.of("ttl", 21), 0)).isFalse();
      StoreView view = place.another().read();
      assertThat(view.configuration().value()).contains(Map.of("ttl", 20));
      place.another().writeConfiguration(Map.of("ttl", 22));
      assertThat(dcs.replaceConfiguration(Map.of("ttl", 23), view.configuration().revision()))
          .isFalse();
      assertThat(dcs.replaceConfiguration(Map.of("ttl", 24), dcs.read().configuration().revision()))
          .isTrue();
      assertThat(place.another().read().configuration().value()).contains(Map.of("ttl", 24));
    });
  }

  @Test
  default void a_timeline_is_claimed_by_one_at_its_revision_only() {
    at(place -> {
      Dcs dcs = place.dcs();
      dcs.takeLeaderKey("node1", dcs.grantLease(LONG_LEASE).id(), TimelineClaim.NONE);
      assertThat(dcs.claimTimeline(new TimelineClaim(2, 0), "node1")).isTrue();
      assertThat(dcs.claimTimeline(new TimelineClaim(2, 0), "node1")).isFalse();
      TimelineClaim claimed = dcs.read().timelines().claim();
      assertThat(claimed.timeline()).isEqualTo(2);
      assertThat(dcs.claimTimeline(new TimelineClaim(3, claimed.revision()), "node1")).isTrue();
      assertThat(dcs.claimTimeline(new TimelineClaim(4, claimed.revision()), "node1")).isFalse();
      assertThat(dcs.read().timelines().claim().timeline()).isEqualTo(3);
    });
  }

  @Test
  default void a_failover_request_is_cleared_and_a_later_one_is_not() {
    at(place -> {
      Dcs dcs = place.dcs();
      place.another().writeFailover(Map.of("leader", "node1", "member", "node2"));
      ManualFailover first = dcs.read().failover().orElseThrow();
      assertThat(first.leader()).contains("node1");
      assertThat(first.candidate()).contains("node2");
      place.another().writeFailover(Map.of("member", "node3"));
      assertThat(dcs.clearFailover(first.revision())).isFalse();
      ManualFailover second = dcs.read().failover().orElseThrow();
      assertThat(second.candidate()).contains("node3");
      assertThat(dcs.clearFailover(second.revision())).isTrue();
      assertThat(dcs.read().failover()).isEmpty();
      place.another().writeFailover(Map.of("member", "node3"));
      place.another().writeFailover(Map.of());
      assertThat(dcs.read().failover()).isEmpty();
    });
  }

  @Test
  default void initialize_is_created_once() {
    at(place -> {
      Dcs dcs = place.dcs();
      assertThat(dcs.createInitialize("node1", "")).isTrue();
      assertThat(place.another().createInitialize("node2", "")).isFalse();
      assertThat(dcs.read().initialize()).contains("");
      assertThat(dcs.read().bootstrapping()).contains("node1");
      dcs.writeInitialize("71");
      assertThat(dcs.read().bootstrapping()).isEmpty();
      assertThat(place.another().read().initialize()).contains("71");
      dcs.deleteInitialize("node1");
      dcs.deleteInitialize("node1");
      assertThat(dcs.read().initialize()).isEqualTo(Optional.empty());
      assertThat(place.another().createInitialize("node2", "")).isTrue();
    });
  }

  @Test
  default void late_requests_of_a_failed_bootstrap_leave_the_next_cluster_alone() {
    at(place -> {
      Dcs dcs = place.dcs();
      dcs.createInitialize("node1", "");
      dcs.deleteInitialize("node1");
      place.another().createInitialize("node2", "");
      place.another().writeInitialize("72");
      dcs.deleteInitialize("node1");
      assertThatThrownBy(() -> dcs.writeInitialize("71")).isInstanceOf(PortFailure.Refused.class);
      assertThat(dcs.read().initialize()).contains("72");
    });
  }

  @Test
  default void what_one_agent_has_written_another_reads_at_once() {
    at(place -> {
      for (int i = 0; i < 20; i++) {
        place.dcs().writeFailover(Map.of("member", "node" + i));
        StoreView view = place.another().read();
        assertThat(view.failover().orElseThrow().candidate()).contains("node" + i);
        place.another().writeConfiguration(Map.of("ttl", i));
        assertThat(place.dcs().read().configuration().value()).contains(Map.of("ttl", i));
      }
    });
  }

  @Test
  default void an_epoch_begins_once_and_only_for_the_leader() {
    at(place -> {
      Dcs dcs = place.dcs();
      dcs.takeLeaderKey("node1", dcs.grantLease(LONG_LEASE).id(), TimelineClaim.NONE);
      assertThat(dcs.read().epoch()).isEqualTo(Epoch.FIRST);
      assertThat(dcs.beginEpoch(new Epoch(3, 0), "node2")).isFalse();
      assertThat(dcs.beginEpoch(new Epoch(3, 0), "node1")).isTrue();
      assertThat(dcs.beginEpoch(new Epoch(1, 0), "node1")).isFalse();
      assertThat(dcs.read().epoch().number()).isEqualTo(3);
    });
  }

  @Test
  default void
      the_mark_of_an_unfenced_leader_goes_with_its_key_or_if_the_configuration_is_unchanged() {
    at(place -> {
      Dcs dcs = place.dcs();
      LeaseId lease = dcs.grantLease(LONG_LEASE).id();
      dcs.takeLeaderKey("node1", lease, TimelineClaim.NONE);
      LeaderKey held = dcs.read().leader().orElseThrow();
      assertThat(dcs.markUnfenced(held)).isTrue();
      StoreView marked = dcs.read();
      assertThat(marked.unfenced().map(UnfencedLeader::lease)).contains(lease);
      dcs.writeConfiguration(Map.of("pause", true));
      assertThat(dcs.clearUnfenced(marked)).isFalse();
      assertThat(dcs.clearUnfenced(dcs.read())).isTrue();
      assertThat(dcs.markUnfenced(held)).isTrue();
      dcs.releaseLeaderKey("node1");
      assertThat(dcs.read().unfenced()).isEmpty();
      assertThat(dcs.markUnfenced(held)).isFalse();
    });
  }
}
