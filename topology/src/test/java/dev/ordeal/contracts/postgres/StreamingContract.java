package dev.ordeal.contracts.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.names.Lsn;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Replicas: their upstream, their initial copy and their slots. */
public interface StreamingContract extends ServerFixture {
  @Test
  default void a_replica_catches_up_after_a_restart() {
    at(place -> {
      Node one = Cluster.primary(place);
      Node two = place.two();
      Cluster.replica(place, two, one);
      two.postgres().stop(StopMode.FAST, LIMIT);
      Cluster.writes(one, 1);
      Cluster.writes(one, 2);
      two.postgres().startAsReplica(Optional.of(one.upstream()), LIMIT);
      Cluster.catchesUp(place, two, one);
      assertThat(two.rows()).containsExactly(1L, 2L);
    });
  }

  @Test
  default void a_replica_streams_from_its_configured_upstream() {
    at(place -> {
      Node one = Cluster.primary(place);
      Node two = place.two();
      Node three = place.three();
      Cluster.replica(place, two, one);
      three.postgres().configure(place.settings());
      three.postgres().startAsReplica(Optional.empty(), LIMIT);
      assertThat(three.postgres().inspect().isReplica()).isTrue();
      assertThat(three.postgres().inspect().replication().streaming()).isFalse();
      assertThat(three.postgres().inspect().replication().upstream()).isEmpty();
      three.postgres().follow(Optional.of(one.upstream()));
      Cluster.catchesUp(place, three, one);
      three.postgres().follow(Optional.of(two.upstream()));
      assertThat(three.postgres().inspect().replication().upstream()).contains(two.upstream());
      place.until(() ->
          two.postgres().inspect().replication().standbys().stream()
              .anyMatch(each -> each.name().equals("three") && each.isStreaming()));
      Cluster.writes(one, 1);
      Cluster.catchesUp(place, three, one);
      assertThat(one.postgres().inspect().replication().standbys())
          .extracting(Server.Standby::name)
          .containsExactly("two");
      assertThat(three.postgres().removeFragments()).isEmpty();
      assertThat(three.postgres().inspect().replication().streaming()).isTrue();
      Cluster.stopsStreaming(place, three);
      Cluster.writes(one, 2);
      Cluster.catchesUp(place, two, one);
      assertThat(three.rows()).containsExactly(1L);
      assertThat(three.postgres().inspect().isReplica()).isTrue();
    });
  }

  @Test
  default void a_fast_stop_of_a_primary_leaves_nothing_unsent() {
    at(place -> {
      Node one = Cluster.primary(place);
      Node two = place.two();
      Cluster.replica(place, two, one);
      for (int i = 1; i <= 20; i++) {
        Cluster.writes(one, i);
      }
      one.postgres().stop(StopMode.FAST, LIMIT);
      Lsn end = one.postgres().shutdownCheckpoint().orElseThrow();
      assertThat(two.postgres().inspect().wal().received().orElseThrow()).isGreaterThan(end);
      place.until(() -> two.rows().size() == 20);
      assertThat(two.postgres().compareWal(one.upstream())).isEmpty();
    });
  }

  @Test
  default void a_copy_becomes_a_replica_of_its_source() {
    at(place -> {
      Node one = Cluster.primary(place);
      Cluster.writes(one, 1);
      Node blank = place.blank();
      blank.postgres().configure(place.settings());
      assertThatThrownBy(() -> blank.postgres().copyFrom(place.two().member()))
          .isInstanceOf(PortFailure.Refused.class);
      assertThat(blank.postgres().inspect().data().directory())
          .isEqualTo(Server.DataDirectory.EMPTY);
      assertThat(blank.postgres().inspect().state()).isEqualTo(ServerState.STOPPED);
      blank.postgres().copyFrom(one.member());
      Server copied = blank.postgres().inspect();
      assertThat(copied.state()).isEqualTo(ServerState.STOPPED);
      assertThat(copied.data().directory()).isEqualTo(Server.DataDirectory.VALID);
      assertThat(copied.data().systemIdentifier())
          .isEqualTo(one.postgres().inspect().data().systemIdentifier());
      Cluster.writes(one, 2);
      blank.postgres().startAsReplica(Optional.of(one.upstream()), LIMIT);
      Cluster.catchesUp(place, blank, one);
      assertThat(blank.rows()).containsExactly(1L, 2L);
    });
  }

  @Test
  default void a_copy_from_an_unreachable_source_deletes_nothing() {
    at(place -> {
      Node one = Cluster.primary(place);
      Cluster.writes(one, 1);
      one.postgres().stop(StopMode.FAST, LIMIT);
      assertThatThrownBy(() -> one.postgres().copyFrom(place.two().member()))
          .isInstanceOf(PortFailure.Refused.class);
      assertThat(one.postgres().inspect().data().directory()).isEqualTo(Server.DataDirectory.VALID);
      one.postgres().startAsPrimary(LIMIT, () -> true);
      assertThat(one.rows()).containsExactly(1L);
    });
  }

  @Test
  default void slots_are_kept_only_for_members() {
    at(place -> {
      Node one = Cluster.primary(place);
      Node two = place.two();
      StoreView both = members(one.member(), two.member(), place.three().member());
      StoreView withoutTwo = members(one.member(), place.three().member());
      two.postgres().configure(place.settings());
      two.postgres().startAsReplica(Optional.of(one.upstream(two)), LIMIT);
      Cluster.receivesNothing(place, two, one);
      one.postgres().keepSlots(both, true, Set.of());
      Cluster.catchesUp(place, two, one);
      one.postgres().keepSlots(withoutTwo, true, Set.of());
      Cluster.writes(one, 1);
      Cluster.catchesUp(place, two, one);
      Cluster.stopsStreaming(place, two);
      place.until(() -> one.postgres().inspect().replication().standbys().isEmpty());
      one.postgres().keepSlots(withoutTwo, true, Set.of());
      two.postgres().follow(Optional.of(one.upstream(two)));
      Cluster.receivesNothing(place, two, one);
    });
  }

  private static StoreView members(Member... members) {
    var byName = new TreeMap<String, Member>();
    for (Member member : members) {
      byName.put(member.name(), member);
    }
    StoreView empty = StoreView.EMPTY;
    return new StoreView(
        empty.leader(),
        byName,
        empty.configuration(),
        empty.initialize(),
        empty.failover(),
        empty.timelines(),
        empty.released(),
        empty.status(),
        empty.sync(),
        empty.failsafe());
  }
}
