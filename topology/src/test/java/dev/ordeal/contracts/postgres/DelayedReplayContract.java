package dev.ordeal.contracts.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.names.Lsn;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A standby whose replay lags behind what it has flushed. */
public interface DelayedReplayContract extends ServerFixture {
  @Test
  default void a_standby_with_delayed_replay_knows_the_end_of_its_wal_after_a_restart() {
    at(place -> {
      Node one = Cluster.primary(place);
      Node two = place.two();
      Cluster.replica(place, two, one);
      delayReplay(place, two);
      Cluster.writes(one, 1);
      Lsn received = receivedAll(place, two, one);
      assertThat(two.rows()).isEmpty();

      one.kill();
      restartAlone(place, two);

      Server restarted = two.postgres().inspect();
      assertThat(restarted.wal().position()).contains(received);
      assertThat(restarted.wal().replayed().orElseThrow()).isLessThan(received);
      two.postgres().promote(2);
      assertThat(two.rows()).containsExactly(1L);
    });
  }

  /** Only the startup process stops the receiver, and it is waiting to apply a commit. */
  @Test
  default void the_wal_receiver_outlives_its_setting_until_replay_has_caught_up() {
    at(place -> {
      Node one = Cluster.primary(place);
      Node two = place.two();
      Cluster.replica(place, two, one);
      delayReplay(place, two);
      RecoveryConflictContract.receivesRow(place, two);
      place.world().sleep(SECOND);

      two.postgres().follow(Optional.empty());
      place.world().sleep(SECOND);
      Cluster.writes(one, 2);
      Lsn end = one.postgres().inspect().wal().position().orElseThrow();

      place.until(
          () -> two.postgres().inspect().wal().received().orElseThrow().compareTo(end) >= 0);
      two.postgres().configure(place.settings());
      place.until(() -> !two.postgres().inspect().replication().streaming());
      place.until(() -> two.rows().equals(List.of(1L, 2L)));
    });
  }

  @Test
  default void a_restarted_standby_reports_unreplayed_wal_of_a_new_timeline() {
    at(place -> {
      Node one = Cluster.primaryOfTwo(place);
      Node two = place.two();
      Node three = place.three();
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

  static void delayReplay(Place place, Node standby) {
    standby
        .postgres()
        .configure(Settings.recovering(place.settings(), "recovery_min_apply_delay", "1h"));
    place.world().sleep(SECOND);
  }

  /** Waits until {@code standby} has flushed the WAL of {@code source}, which is then frozen. */
  static Lsn receivedAll(Place place, Node standby, Node source) {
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

  static void restartAlone(Place place, Node standby) {
    standby.kill();
    place.until(() -> standby.postgres().inspect().isDown());
    // A second agent that had adopted the server polls for its end, and then kills what is left of
    // it.
    place.world().sleep(SECOND);
    standby.postgres().startAsReplica(Optional.empty(), LIMIT);
  }
}
