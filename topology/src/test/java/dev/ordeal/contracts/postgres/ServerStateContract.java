package dev.ordeal.contracts.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.cycle.Postgres;
import dev.ordeal.agent.cycle.ServerStatus;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.Role;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The agent's view of its server. */
public interface ServerStateContract extends ServerFixture {
  @Test
  default void a_node_without_data_has_no_status_and_cannot_be_started() {
    at(place -> {
      Postgres blank = place.blank().postgres();
      Server seen = blank.inspect();
      assertThat(seen.state()).isEqualTo(ServerState.STOPPED);
      assertThat(seen.data().directory()).isEqualTo(Server.DataDirectory.EMPTY);
      assertThat(seen.role()).isEmpty();
      assertThat(seen.wal().timeline()).isEmpty();
      assertThat(seen.wal().position()).isEmpty();
      assertThat(seen.data().systemIdentifier()).isEmpty();
      assertThat(seen.data().cleanlyStopped()).isFalse();
      assertThat(blank.status()).isEmpty();
      assertThat(blank.process()).isEmpty();
      assertThat(blank.shutdownCheckpoint()).isEmpty();
      assertThat(blank.compareWal(place.one().upstream())).isEmpty();
      assertThat(blank.keptConfiguration()).isEmpty();
      assertThat(blank.keepConfiguration(Map.of("ttl", 20))).isFalse();
      assertThatThrownBy(() -> blank.startAsPrimary(LIMIT, () -> true))
          .isInstanceOf(PortFailure.Refused.class);
      assertThat(blank.inspect().isDown()).isTrue();
      assertThatThrownBy(() -> blank.startAsReplica(Optional.empty(), LIMIT))
          .isInstanceOf(PortFailure.Refused.class);
      assertThat(blank.inspect().isDown()).isTrue();
      assertThat(blank.inspect().data().directory()).isEqualTo(Server.DataDirectory.EMPTY);
    });
  }

  @Test
  default void the_status_of_a_stopped_server_comes_from_its_control_file() {
    at(place -> {
      Postgres one = place.one().postgres();
      Server seen = one.inspect();
      assertThat(seen.state()).isEqualTo(ServerState.STOPPED);
      assertThat(seen.data().directory()).isEqualTo(Server.DataDirectory.VALID);
      assertThat(seen.data().cleanlyStopped()).isTrue();
      assertThat(seen.role()).isEmpty();
      assertThat(seen.wal().timeline()).contains(1);
      assertThat(seen.wal().position()).isEqualTo(one.shutdownCheckpoint()).isPresent();
      assertThat(seen.data().systemIdentifier())
          .isEqualTo(place.two().postgres().inspect().data().systemIdentifier())
          .isPresent();
      assertThat(one.status()).isEmpty();
      assertThat(one.process()).isEmpty();
      assertThat(one.pendingRestart()).isEmpty();
      assertThatThrownBy(one::checkpoint).isInstanceOf(PortFailure.Unavailable.class);
      assertThatThrownBy(one::timelineHistory).isInstanceOf(PortFailure.Unavailable.class);
      assertThatThrownBy(() -> one.promote(2)).isInstanceOf(PortFailure.Unavailable.class);
    });
  }

  @Test
  default void a_primary_reports_its_role_and_its_wal_position() {
    at(place -> {
      Node one = Cluster.primary(place);
      Server before = one.postgres().inspect();
      assertThat(before.isPrimary()).isTrue();
      assertThat(before.state()).isEqualTo(ServerState.RUNNING);
      assertThat(before.wal().timeline()).contains(1);
      assertThat(before.wal().received()).isEmpty();
      assertThat(before.wal().replayed()).isEmpty();
      assertThat(before.replication().upstream()).isEmpty();
      assertThat(before.replication().streaming()).isFalse();
      assertThat(before.replication().standbys()).isEmpty();
      assertThat(before.replication().synchronousNames()).isEmpty();
      assertThat(before.data().cleanlyStopped()).isFalse();
      assertThat(before.data().standbySignal()).isFalse();
      assertThat(before.data().systemIdentifier())
          .isEqualTo(place.two().postgres().inspect().data().systemIdentifier());
      Cluster.writes(one, 1);
      Lsn after = one.postgres().inspect().wal().position().orElseThrow();
      assertThat(after).isGreaterThan(before.wal().position().orElseThrow());
      assertThat(one.postgres().timelineHistory()).isEmpty();
      assertThat(one.postgres().replayWaitsForRestart()).isFalse();

      ServerStatus status = one.postgres().status().orElseThrow();
      assertThat(status.role()).isEqualTo(Role.PRIMARY);
      assertThat(status.timeline()).isEqualTo(1);
      assertThat(status.serverVersion()).isBetween(170_000, 179_999);
      assertThat(status.wal().location().orElseThrow()).isGreaterThanOrEqualTo(after);
      assertThat(status.wal().received()).isEmpty();
      assertThat(status.wal().replayed()).isEmpty();
      assertThat(status.wal().replayPaused()).isFalse();
      assertThat(status.replicationState()).isEmpty();
      assertThat(status.replication()).isEmpty();
    });
  }

  @Test
  default void a_replica_and_its_primary_report_each_other() {
    at(place -> {
      Node one = Cluster.primary(place);
      Node two = place.two();
      Cluster.replica(place, two, one);
      Cluster.writes(one, 1);
      Lsn end = one.postgres().inspect().wal().position().orElseThrow();
      Cluster.catchesUp(place, two, one);

      Server replica = two.postgres().inspect();
      assertThat(replica.isReplica()).isTrue();
      assertThat(replica.wal().timeline()).contains(1);
      assertThat(replica.wal().received().orElseThrow()).isGreaterThanOrEqualTo(end);
      assertThat(replica.wal().replayed().orElseThrow()).isGreaterThanOrEqualTo(end);
      assertThat(replica.wal().position()).isEqualTo(replica.wal().received());
      assertThat(replica.replication().upstream()).contains(one.upstream());
      assertThat(replica.data().standbySignal()).isTrue();
      assertThat(replica.data().cleanlyStopped()).isFalse();
      assertThat(two.rows()).containsExactly(1L);
      assertThat(two.write(2, LIMIT)).isEqualTo(Commit.REFUSED);
      assertThat(two.postgres().shutdownCheckpoint()).isEmpty();

      place.until(() -> {
        List<Server.Standby> standbys = one.postgres().inspect().replication().standbys();
        return standbys.size() == 1 && standbys.getFirst().replayed().compareTo(end) >= 0;
      });
      Server.Standby standby = one.postgres().inspect().replication().standbys().getFirst();
      assertThat(standby.name()).isEqualTo("two");
      assertThat(standby.isStreaming()).isTrue();
      assertThat(standby.syncState()).isEqualTo("async");
      assertThat(standby.written()).isGreaterThanOrEqualTo(end);
      assertThat(standby.flushed()).isGreaterThanOrEqualTo(end);

      ServerStatus replicaStatus = two.postgres().status().orElseThrow();
      assertThat(replicaStatus.role()).isEqualTo(Role.REPLICA);
      assertThat(replicaStatus.wal().location()).isEmpty();
      assertThat(replicaStatus.wal().received().orElseThrow()).isGreaterThanOrEqualTo(end);
      assertThat(replicaStatus.wal().replayed().orElseThrow()).isGreaterThanOrEqualTo(end);
      assertThat(replicaStatus.wal().latestEnd().orElseThrow()).isGreaterThanOrEqualTo(end);
      assertThat(replicaStatus.replicationState()).contains("streaming");
      ServerStatus.Replica line = one.postgres().status().orElseThrow().replication().getFirst();
      assertThat(line.user()).isEqualTo("replicator");
      assertThat(line.applicationName()).isEqualTo("two");
      assertThat(line.state()).isEqualTo("streaming");
      assertThat(line.syncState()).isEqualTo("async");
      assertThat(line.syncPriority()).isZero();

      two.postgres().stop(StopMode.FAST, LIMIT);
      Server stopped = two.postgres().inspect();
      assertThat(stopped.state()).isEqualTo(ServerState.STOPPED);
      assertThat(stopped.data().cleanlyStopped()).isTrue();
      assertThat(stopped.data().standbySignal()).isTrue();
      assertThat(stopped.wal().position().orElseThrow()).isGreaterThanOrEqualTo(end);
      assertThat(two.postgres().shutdownCheckpoint()).isEmpty();
      place.until(() -> one.postgres().inspect().replication().standbys().isEmpty());
    });
  }

  @Test
  default void a_server_that_hangs_keeps_the_role_that_it_had_and_can_be_stopped() {
    at(place -> {
      Node one = Cluster.primary(place);
      Server before = one.postgres().inspect();
      assertThat(one.postgres().repeatedInspection()).isEmpty();
      var frozen = place.world().monotonic();
      one.freeze();
      Server seen = one.postgres().inspect();
      assertThat(one.postgres().repeatedInspection().filter(frozen::isAfter)).isPresent();
      assertThat(seen.isPrimary()).isTrue();
      assertThat(seen.wal().position()).isEqualTo(before.wal().position());
      assertThat(one.postgres().process()).isPresent();
      var begin = place.world().monotonic();
      one.postgres().stop(StopMode.FAST, SECOND);
      assertThat(place.world().monotonic().since(begin)).isBetween(SECOND, SECOND.multipliedBy(4));
      assertThat(one.postgres().process()).isEmpty();
      assertThat(one.postgres().inspect().state()).isEqualTo(ServerState.STOPPED);
      assertThat(one.postgres().inspect().data().cleanlyStopped()).isFalse();
    });
  }

  /** On busy processors the first answer may take long: such a server must not be started again. */
  @Test
  default void a_server_that_hangs_since_its_start_is_not_taken_for_one_that_is_down() {
    at(place -> {
      Postgres one = place.one().postgres();
      assertThat(one.inspect().isDown()).isTrue();
      one.configure(place.settings());
      one.startAsPrimary(LIMIT, () -> true);
      place.one().freeze();
      assertThat(one.inspect().state()).isEqualTo(ServerState.STARTING);
    });
  }

  @Test
  default void a_replica_that_hangs_since_its_start_is_not_taken_for_the_primary_it_was() {
    at(place -> {
      Node one = Cluster.primary(place);
      assertThat(one.postgres().inspect().isPrimary()).isTrue();
      one.postgres().stop(StopMode.FAST, LIMIT);
      one.postgres().startAsReplica(Optional.of(place.two().upstream()), LIMIT);
      one.freeze();
      assertThat(one.postgres().inspect().role()).isEmpty();
    });
  }
}
