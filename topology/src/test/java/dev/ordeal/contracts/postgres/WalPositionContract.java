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
 * have neither WAL files nor delayed replay, so these run only on {@link RealServers}.
 */
interface WalPositionContract extends ServerFixture {
  /** Each step ends the WAL in another way; the standby replays none of it. */
  @Test
  default void a_restarted_standby_reports_wal_that_it_has_not_replayed() {
    at(place -> {
      RealNode one = (RealNode) Cluster.primary(place);
      RealNode two = (RealNode) place.two();
      Cluster.replica(place, two, one);
      delayReplay(place, two);
      Cluster.writes(one, 1);
      one.run(
          "INSERT INTO contract SELECT 2 FROM generate_series(1, 1000)",
          "SELECT pg_switch_wal()",
          "SELECT pg_logical_emit_message(true, 'longer than a segment', repeat('x', 17000000))",
          "SELECT pg_switch_wal()");
      Lsn received = receivedAll(place, two, one);
      one.kill();
      restartAlone(place, two);

      Server restarted = two.postgres().inspect();
      assertThat(restarted.wal().position()).contains(received);
      assertThat(restarted.wal().replayed().orElseThrow()).isLessThan(received);
      assertThat(two.anotherAgent().status().orElseThrow().wal().received()).contains(received);
      two.postgres().promote(2);
      assertThat(two.postgres().timelineHistory().getLast().at()).isEqualTo(received);
      assertThat(two.rows()).hasSize(1001);
    });
  }

  @Test
  default void a_restarted_standby_reports_unreplayed_wal_of_a_new_timeline() {
    at(place -> {
      Node one = Cluster.primaryOfTwo(place);
      Node two = place.two();
      RealNode three = (RealNode) place.three();
      delayReplay(place, three);
      one.postgres().stop(StopMode.FAST, LIMIT);
      two.postgres().promote(2);
      three.postgres().follow(Optional.of(two.upstream()));
      Cluster.writes(two, 1);
      Lsn received = receivedAll(place, three, two);
      two.kill();
      place.until(() -> !three.postgres().inspect().replication().streaming());
      assertThat(three.anotherAgent().inspect().wal().timeline()).contains(2);

      restartAlone(place, three);
      Server restarted = three.postgres().inspect();
      assertThat(restarted.wal().position()).contains(received);
      assertThat(restarted.wal().timeline()).contains(2);
      assertThat(restarted.wal().replayed().orElseThrow()).isLessThan(received);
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

  private static void delayReplay(Place place, RealNode standby) {
    standby
        .postgres()
        .configure(Settings.recovering(place.settings(), "recovery_min_apply_delay", "1h"));
    place.world().sleep(SECOND);
  }

  /** Waits until {@code standby} has flushed the WAL of {@code source}, which is then frozen. */
  private static Lsn receivedAll(Place place, Node standby, Node source) {
    Lsn end = source.postgres().inspect().wal().position().orElseThrow();
    place.until(() ->
        standby
            .postgres()
            .inspect()
            .wal()
            .received()
            .filter(at -> at.compareTo(end) >= 0)
            .isPresent());
    source.freeze();
    place.world().sleep(SECOND);
    return standby.postgres().inspect().wal().received().orElseThrow();
  }

  private static void restartAlone(Place place, Node standby) {
    standby.kill();
    place.until(() -> standby.postgres().inspect().isDown());
    standby.postgres().startAsReplica(Optional.empty(), LIMIT);
  }
}
