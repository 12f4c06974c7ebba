package dev.ordeal.contracts.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.cycle.Postgres;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Task;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Start, stop and crash of a server. */
public interface ServerLifecycleContract extends ServerFixture {
  @Test
  default void a_fast_stop_is_a_clean_one_and_nothing_is_lost() {
    at(place -> {
      Node one = Cluster.primary(place);
      Postgres postgres = one.postgres();
      Cluster.writes(one, 1);
      Lsn end = postgres.inspect().wal().position().orElseThrow();
      assertThat(postgres.process()).isPresent();
      assertThat(postgres.shutdownCheckpoint()).isEmpty();
      Mailbox<Boolean> ends = place.world().mailbox();
      postgres.whenServerEnds(() -> ends.put(true));
      postgres.stop(StopMode.FAST, LIMIT);
      assertThat(ends.take(LIMIT)).isPresent();
      assertThat(postgres.process()).isEmpty();
      Server down = postgres.inspect();
      assertThat(down.state()).isEqualTo(ServerState.STOPPED);
      assertThat(down.data().cleanlyStopped()).isTrue();
      assertThat(down.wal().position()).isEqualTo(postgres.shutdownCheckpoint());
      assertThat(down.wal().position().orElseThrow()).isGreaterThanOrEqualTo(end);
      assertThat(one.write(2, SECOND)).isEqualTo(Commit.REFUSED);
      postgres.stop(StopMode.FAST, LIMIT);
      postgres.startAsPrimary(LIMIT, () -> true);
      assertThat(one.rows()).containsExactly(1L);
      assertThat(postgres.inspect().wal().timeline()).contains(1);
    });
  }

  @Test
  default void a_late_connection_without_a_login_does_not_delay_the_end_of_a_clean_stop() {
    at(place -> {
      Node one = Cluster.primary(place);
      Cluster.writes(one, 1);
      Postgres postgres = one.postgres();
      Task stopping =
          place.world().group("agent").spawn("stop", () -> postgres.stop(StopMode.FAST, LIMIT));
      ServerFixture.until(
          place.world(),
          Duration.ofMillis(1),
          () -> {
            one.connectWithoutLogin();
            return postgres.shutdownCheckpoint().isPresent();
          });
      postgres.endLastProcesses();
      assertThat(stopping.join(SECOND.multipliedBy(2))).isTrue();
      assertThat(postgres.process()).isEmpty();
      assertThat(postgres.inspect().data().cleanlyStopped()).isTrue();
      postgres.startAsPrimary(LIMIT, () -> true);
      assertThat(one.rows()).containsExactly(1L);
    });
  }

  @Test
  default void an_immediate_stop_is_recovered_from() {
    at(place -> {
      Node one = Cluster.primary(place);
      Cluster.writes(one, 1);
      one.postgres().stop(StopMode.IMMEDIATE, LIMIT);
      Server down = one.postgres().inspect();
      assertThat(down.state()).isEqualTo(ServerState.STOPPED);
      assertThat(down.data().cleanlyStopped()).isFalse();
      assertThat(one.postgres().shutdownCheckpoint()).isEmpty();
      one.postgres().startAsPrimary(LIMIT, () -> true);
      assertThat(one.rows()).containsExactly(1L);
      assertThat(one.postgres().inspect().wal().timeline()).contains(1);
      Cluster.writes(one, 2);
    });
  }

  @Test
  default void a_crash_is_reported_and_recovered_from() {
    at(place -> {
      Node one = Cluster.primary(place);
      Cluster.writes(one, 1);
      one.postgres().checkpoint();
      Cluster.writes(one, 2);
      Mailbox<Boolean> ends = place.world().mailbox();
      one.postgres().whenServerEnds(() -> ends.put(true));
      one.kill();
      assertThat(ends.take(LIMIT)).isPresent();
      Server down = one.postgres().inspect();
      assertThat(down.state()).isEqualTo(ServerState.CRASHED);
      assertThat(down.isDown()).isTrue();
      assertThat(down.data().cleanlyStopped()).isFalse();
      assertThat(down.wal().timeline()).contains(1);
      assertThat(one.postgres().process()).isEmpty();
      assertThat(one.postgres().shutdownCheckpoint()).isEmpty();
      one.postgres().startAsPrimary(LIMIT, () -> true);
      assertThat(one.postgres().inspect().state()).isEqualTo(ServerState.RUNNING);
      assertThat(one.rows()).containsExactly(1L, 2L);
    });
  }

  @Test
  default void a_crashed_replica_continues_from_its_last_position() {
    at(place -> {
      Node one = Cluster.primary(place);
      Node two = place.two();
      Cluster.replica(place, two, one);
      Cluster.writes(one, 1);
      Cluster.catchesUp(place, two, one);
      two.kill();
      Cluster.writes(one, 2);
      assertThat(two.postgres().inspect().state()).isEqualTo(ServerState.CRASHED);
      assertThat(two.postgres().inspect().data().standbySignal()).isTrue();
      two.postgres().startAsReplica(Optional.of(one.upstream()), LIMIT);
      Cluster.catchesUp(place, two, one);
      assertThat(two.rows()).containsExactly(1L, 2L);
    });
  }

  @Test
  default void a_server_that_runs_is_not_started_again() {
    at(place -> {
      Node one = Cluster.primary(place);
      Optional<Long> process = one.postgres().process();
      assertThatThrownBy(() -> one.postgres().startAsPrimary(LIMIT, () -> true))
          .isInstanceOf(PortFailure.Refused.class);
      assertThatThrownBy(() -> one.postgres().startAsReplica(Optional.empty(), LIMIT))
          .isInstanceOf(PortFailure.Refused.class);
      assertThat(one.postgres().process()).isEqualTo(process);
      assertThat(one.postgres().inspect().isPrimary()).isTrue();
      assertThat(one.postgres().inspect().data().standbySignal()).isFalse();
      Cluster.writes(one, 1);
    });
  }

  @Test
  default void a_primary_that_may_not_lead_any_more_is_not_started() {
    at(place -> {
      Postgres one = place.one().postgres();
      one.configure(place.settings());
      assertThatThrownBy(() -> one.startAsPrimary(LIMIT, () -> false))
          .isInstanceOf(PortFailure.Refused.class);
      assertThat(one.process()).isEmpty();
      one.startAsPrimary(LIMIT, () -> true);
      assertThat(one.inspect().isPrimary()).isTrue();
    });
  }

  @Test
  default void a_start_that_takes_longer_than_its_limit_goes_on() {
    at(place -> {
      Postgres one = place.one().postgres();
      one.configure(place.settings());
      assertThatThrownBy(() -> one.startAsPrimary(Duration.ZERO, () -> true))
          .isInstanceOf(PortFailure.Unavailable.class);
      assertThat(one.inspect().isDown()).isFalse();
      assertThat(one.inspect().isPrimary() || one.inspect().state() == ServerState.STARTING)
          .isTrue();
      place.until(() -> one.inspect().isPrimary());
    });
  }

  @Test
  default void a_new_agent_finds_the_running_server() {
    at(place -> {
      Node one = Cluster.primary(place);
      Postgres later = one.anotherAgent();
      assertThat(later.process()).isEqualTo(one.postgres().process());
      assertThat(later.inspect().isPrimary()).isTrue();
      Mailbox<Boolean> ends = place.world().mailbox();
      later.whenServerEnds(() -> ends.put(true));
      one.kill();
      assertThat(ends.take(LIMIT)).isPresent();
      assertThat(later.inspect().state()).isEqualTo(ServerState.CRASHED);
      later.configure(place.settings());
      later.startAsPrimary(LIMIT, () -> true);
      assertThat(later.inspect().isPrimary()).isTrue();
      later.stop(StopMode.FAST, LIMIT);
      assertThat(later.inspect().data().cleanlyStopped()).isTrue();
    });
  }

  @Test
  default void a_new_cluster_is_a_running_primary_with_an_identifier_of_its_own() {
    at(place -> {
      Node blank = place.blank();
      blank.postgres().configure(place.settings());
      blank.postgres().bootstrap();
      Server seen = blank.postgres().inspect();
      assertThat(seen.isPrimary()).isTrue();
      assertThat(seen.wal().timeline()).contains(1);
      assertThat(seen.data().systemIdentifier())
          .isPresent()
          .isNotEqualTo(place.one().postgres().inspect().data().systemIdentifier());
      blank.createTable();
      Cluster.writes(blank, 1);
    });
  }
}
