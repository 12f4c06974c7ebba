package dev.ordeal.contracts.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.WalComparison;
import dev.ordeal.names.Lsn;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * The position and timeline of a standby where PostgreSQL does not report them. Simulated servers
 * have neither segments nor an archive, so these run only on {@link RealServers}.
 */
interface WalPositionContract extends ServerFixture {
  /** Each step ends the WAL in another way; the standby replays none of it. */
  @Test
  default void a_restarted_standby_reports_wal_that_it_has_not_replayed() {
    at(place -> {
      RealNode one = (RealNode) Cluster.primary(place);
      RealNode two = (RealNode) place.two();
      Cluster.replica(place, two, one);
      DelayedReplayContract.delayReplay(place, two);
      Cluster.writes(one, 1);
      one.run(
          "INSERT INTO contract SELECT 2 FROM generate_series(1, 1000)",
          "SELECT pg_switch_wal()",
          "SELECT pg_logical_emit_message(true, 'longer than a segment', repeat('x', 17000000))",
          "SELECT pg_switch_wal()");
      Lsn received = DelayedReplayContract.receivedAll(place, two, one);
      one.kill();
      DelayedReplayContract.restartAlone(place, two);

      Server restarted = two.postgres().inspect();
      assertThat(restarted.wal().position()).contains(received);
      assertThat(restarted.wal().replayed().orElseThrow()).isLessThan(received);
      assertThat(two.anotherAgent().status().orElseThrow().wal().received()).contains(received);
      two.postgres().promote(2);
      assertThat(two.postgres().timelineHistory().getLast().at()).isEqualTo(received);
      assertThat(two.rows()).hasSize(1001);
    });
  }

  /**
   * With the history from the archive, it requests the new timeline although it is past the fork.
   */
  @Test
  default void a_diverged_primary_that_streams_the_new_timeline_is_not_on_it() {
    at(place -> {
      RealNode one = (RealNode) Cluster.primary(place);
      RealNode two = (RealNode) place.two();
      Cluster.replica(place, two, one);
      Path archive = Files.createDirectory(one.data().resolveSibling("archive"));
      one.postgres()
          .configure(
              Settings.recovering(place.settings(), "restore_command", "cp " + archive + "/%f %p"));
      Cluster.stopsStreaming(place, two);
      Cluster.writes(one, 1);
      one.kill();
      two.postgres().promote(2);
      two.run("INSERT INTO contract SELECT 2 FROM generate_series(1, 1000)");
      Files.copy(
          two.data().resolve("pg_wal/00000002.history"), archive.resolve("00000002.history"));

      one.postgres().startAsReplica(Optional.of(two.upstream()), LIMIT);
      place.until(() -> one.hasWalOf(2));
      Server seen = one.postgres().inspect();
      assertThat(one.rows()).containsExactly(1L);
      assertThat(seen.wal().timeline()).contains(1);
      assertThat(seen.wal().position()).isEmpty();
      assertThat(seen.replication().streaming()).isFalse();
      assertThat(one.postgres().compareWal(two.upstream())).contains(WalComparison.DIVERGED);

      one.postgres().stop(StopMode.FAST, LIMIT);
      assertThat(one.postgres().compareWal(two.upstream())).contains(WalComparison.DIVERGED);
      one.postgres().rewind(two.upstream());
      one.postgres().startAsReplica(Optional.of(two.upstream()), LIMIT);
      Cluster.catchesUp(place, one, two);
      assertThat(one.rows()).hasSize(1000).containsOnly(2L);
    });
  }
}
