package dev.ordeal.contracts.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.cycle.Postgres;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.SynchronousMode;
import dev.ordeal.agent.postgres.process.ServerProcess;
import dev.ordeal.world.Mailbox;
import java.time.Duration;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A server of which one process gets no CPU time. */
public interface FrozenProcessContract extends ServerFixture {
  @Test
  default void a_standby_flushes_wal_while_its_replay_is_frozen_and_is_promoted_only_afterwards() {
    at(place -> {
      Node one = Cluster.primary(place);
      Node two = place.two();
      Cluster.replica(place, two, one);
      Runnable resume = two.freeze(ServerProcess.STARTUP);
      Cluster.writes(one, 1);
      DelayedReplayContract.receivedAll(place, two, one);
      one.kill();

      Mailbox<Boolean> failed = Cluster.inBackground(place, () -> two.postgres().promote(2));
      Cluster.awaitStandstill(place, two.postgres(), () -> assertThat(two.rows()).isEmpty());
      assertThat(two.postgres().inspect().isReplica()).isTrue();

      resume.run();
      assertThat(failed.take(LIMIT)).contains(false);
      assertThat(two.rows()).containsExactly(1L);
    });
  }

  @Test
  default void the_shutdown_of_a_standby_with_frozen_replay_hangs_until_it_is_interrupted() {
    at(place -> {
      Node two = Cluster.replicaLeftAlone(place);
      Postgres postgres = two.postgres();
      two.freeze(ServerProcess.STARTUP);

      Mailbox<Boolean> failed =
          Cluster.inBackground(place, () -> postgres.stop(StopMode.FAST, Duration.ofHours(1)));
      assertThat(failed.take(SECOND.multipliedBy(2))).isEmpty();

      postgres.interrupt();
      assertThat(failed.take(LIMIT)).contains(false);
      assertThat(postgres.inspect().isDown()).isTrue();
      assertThat(postgres.inspect().data().cleanlyStopped()).isFalse();
    });
  }

  @Test
  default void a_reload_takes_effect_only_when_the_postmaster_has_passed_it_on() {
    at(place -> {
      Node one = Cluster.primary(place);
      Postgres postgres = one.postgres();
      assertThat(postgres.inspect().replication().synchronousNames()).isEmpty();
      postgres.configure(Settings.with(place.settings(), new TreeMap<>(), SynchronousMode.ON));
      // A session with a pending SIGHUP would read the new files at its next statement. The agent
      // sends further signals until the names are in effect, and the postmaster passes each on
      // before it accepts a connection.
      place.until(() -> postgres.inspect().replication().namesEffectiveAt().isPresent());
      assertThat(one.rows()).isEmpty();
      postgres.inspect();
      Runnable resume = one.freeze(ServerProcess.POSTMASTER);

      Cluster.inBackground(place, () -> postgres.setSynchronousNames("two"));
      place.world().sleep(SECOND);
      assertThat(postgres.inspect().replication().synchronousNames()).isEmpty();

      resume.run();
      place.until(() -> postgres.inspect().replication().synchronousNames().equals("two"));
    });
  }
}
