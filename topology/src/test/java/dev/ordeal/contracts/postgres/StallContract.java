package dev.ordeal.contracts.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.cycle.Postgres;
import dev.ordeal.agent.policy.model.Progress;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.SynchronousMode;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Task;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Work of the server that does not end by itself. It depends on the checkpointer and on logical
 * replication, so these tests run only on {@link RealServers}.
 */
interface StallContract extends ServerFixture {
  Duration HOUR = Duration.ofHours(1);

  @Test
  default void replay_and_checkpoints_are_progress() {
    at(place -> {
      RealNode one = (RealNode) Cluster.primary(place);
      Node two = place.two();
      Cluster.replica(place, two, one);
      Optional<Progress> beforeReplay = two.postgres().progress();
      one.run("INSERT INTO contract SELECT generate_series(1, 1000)");
      Cluster.catchesUp(place, two, one);
      assertThat(two.postgres().progress()).isNotEqualTo(beforeReplay);
      Optional<Progress> beforeCheckpoint = one.postgres().progress();
      one.postgres().checkpoint();
      assertThat(one.postgres().progress()).isNotEqualTo(beforeCheckpoint);
    });
  }

  @Test
  default void a_checkpoint_and_a_stop_that_hang_show_no_progress_and_can_be_interrupted() {
    at(place -> {
      RealNode one = (RealNode) Cluster.primary(place);
      Postgres postgres = one.postgres();
      one.freeze("checkpointer");
      Mailbox<Boolean> failed = Cluster.inBackground(place, postgres::checkpoint);
      Cluster.awaitStandstill(place, postgres, () -> Cluster.writes(one, 1));
      postgres.interrupt();
      assertThat(failed.take(LIMIT)).contains(true);
      Cluster.writes(one, 2);

      Task stopping =
          place.world().group("agent").spawn("stop", () -> postgres.stop(StopMode.FAST, HOUR));
      Cluster.awaitStandstill(place, postgres, postgres::inspect);
      assertThat(stopping.isDone()).isFalse();
      postgres.interrupt();
      assertThat(stopping.join(LIMIT)).isTrue();
      assertThat(postgres.process()).isEmpty();
      assertThat(postgres.shutdownCheckpoint()).isEmpty();
    });
  }

  @Test
  default void a_logical_client_that_confirms_nothing_does_not_prevent_a_clean_stop() {
    at(place -> {
      RealNode one = (RealNode) place.one();
      Node two = place.two();
      var logical = new TreeMap<>(Map.of("wal_level", "logical", "wal_sender_timeout", "0"));
      one.postgres().configure(Settings.with(place.settings(), logical, SynchronousMode.OFF));
      one.postgres().startAsPrimary(LIMIT, () -> true);
      one.createTable();
      Cluster.replica(place, two, one);
      try (Connection _ = one.consumeWithoutConfirming()) {
        Cluster.writes(one, 1);
        one.postgres().stop(StopMode.FAST, LIMIT);
      }
      var end = one.postgres().shutdownCheckpoint().orElseThrow();
      place.until(() -> two.postgres().inspect().wal().replayed().orElseThrow().compareTo(end) > 0);
      assertThat(two.rows()).isEqualTo(List.of(1L));
    });
  }

  @Test
  default void a_primary_that_keeps_rejecting_connections_counts_as_starting() {
    at(place -> {
      RealNode one = (RealNode) Cluster.primary(place);
      assertThat(one.postgres().inspect().isPrimary()).isTrue();
      one.freeze("checkpointer");
      RealServers.run("kill", "-INT", one.postgres().process().orElseThrow().toString());
      place.until(() -> one.postgres().inspect().state() == ServerState.STARTING);
    });
  }
}
