package dev.ordeal.contracts.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.cycle.Postgres;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.WalComparison;
import dev.ordeal.world.Mailbox;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Servers that share a WAL archive. */
public interface ArchiveContract extends ServerFixture {
  @Test
  default void a_promotion_skips_a_timeline_whose_history_is_in_the_archive() {
    at(place -> {
      Node one = primary(place);
      replica(place, place.two(), one);
      replica(place, place.three(), one);
      one.kill();
      place.two().postgres().promote(2);
      place.until(() -> place.isArchived(2));

      place.three().postgres().promote(2);

      assertThat(place.three().postgres().inspect().wal().timeline()).contains(3);
      place.until(() -> place.isArchived(3));
    });
  }

  @Test
  default void the_history_files_of_skipped_timelines_are_archived_before_that_of_the_primary() {
    at(place -> {
      Node one = primary(place);
      replica(place, place.two(), one);
      one.kill();

      place.two().postgres().promote(4);

      place.until(() -> place.isArchived(4));
      assertThat(List.of(2, 3)).allMatch(place::isArchived);
    });
  }

  @Test
  default void a_primary_archives_the_history_files_that_its_predecessors_have_left_out() {
    at(place -> {
      Node two = Cluster.replicaLeftAlone(place);
      Node three = place.three();
      two.postgres().promote(3);
      replica(place, three, two);
      two.kill();

      three.postgres().promote(4);
      three.postgres().inspect();

      place.until(() -> Stream.of(2, 3, 4).allMatch(place::isArchived));
    });
  }

  /** Node two is promoted by hand while node one remains the primary. */
  @Test
  default void a_standby_starts_although_the_archive_has_a_timeline_that_forked_earlier() {
    at(place -> {
      Node one = primary(place);
      Node three = place.three();
      replica(place, place.two(), one);
      replica(place, three, one);
      place.two().postgres().promote(2);
      place.until(() -> place.isArchived(2));
      Cluster.writes(one, 1);
      Cluster.catchesUp(place, three, one);
      three.postgres().stop(StopMode.FAST, LIMIT);

      three.postgres().startAsReplica(Optional.of(one.upstream()), LIMIT);

      Cluster.writes(one, 2);
      Cluster.catchesUp(place, three, one);
      assertThat(three.rows()).containsExactly(1L, 2L);
    });
  }

  /** Recovery would select the newest timeline again, which begins where the rewind has ended. */
  @Test
  default void
      a_rewound_standby_follows_the_primary_although_the_archive_has_its_abandoned_timeline() {
    at(place -> {
      Node one = primary(place);
      Node two = place.two();
      replica(place, two, one);
      two.postgres().promote(2);
      Cluster.writes(two, 1);
      place.until(() -> place.isArchived(2));
      Cluster.writes(one, 2);
      two.postgres().stop(StopMode.FAST, LIMIT);
      two.postgres().rewind(one.upstream());

      for (int row = 3; row <= 4; row++) {
        two.postgres().startAsReplica(Optional.of(one.upstream()), LIMIT);
        Cluster.writes(one, row);
        Cluster.catchesUp(place, two, one);
        two.postgres().inspect();
        assertThat(two.rows()).startsWith(2L, 3L).endsWith((long) row);
        two.postgres().stop(StopMode.FAST, LIMIT);
      }
    });
  }

  /**
   * With the history from the archive, it requests the new timeline although it is past the fork.
   */
  @Test
  default void a_diverged_primary_that_streams_the_new_timeline_is_not_on_it() {
    at(place -> {
      Node one = primary(place);
      Node two = place.two();
      replica(place, two, one);
      Cluster.stopsStreaming(place, two);
      Cluster.writes(one, 1);
      one.kill();
      two.postgres().promote(2);
      Cluster.writes(two, 2);
      place.until(() -> place.isArchived(2));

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
      assertThat(one.rows()).containsExactly(2L);
    });
  }

  @Test
  default void a_promotion_that_waits_for_the_archive_shows_no_progress_and_can_be_aborted() {
    at(place -> {
      Node one = primary(place);
      Node two = place.two();
      replica(place, two, one);
      place.stallArchive(true);
      one.kill();
      Postgres postgres = two.postgres();

      Mailbox<Boolean> failed = Cluster.inBackground(place, () -> postgres.promote(2));
      Cluster.awaitStandstill(place, postgres, two::rows);
      assertThat(postgres.inspect().isReplica()).isTrue();
      assertThat(postgres.endedInRecovery()).isFalse();
      postgres.stop(StopMode.IMMEDIATE, Duration.ZERO);
      assertThat(failed.take(LIMIT)).contains(true);
      assertThat(postgres.endedInRecovery()).isTrue();

      place.stallArchive(false);
      postgres.startAsReplica(Optional.empty(), LIMIT);
      place.world().sleep(SECOND);
      assertThat(postgres.inspect().isReplica()).isTrue();
      postgres.promote(2);
      postgres.stop(StopMode.IMMEDIATE, Duration.ZERO);
      assertThat(postgres.endedInRecovery()).isFalse();
    });
  }

  @Test
  default void a_shutdown_waits_for_the_archive_after_its_checkpoint() {
    at(place -> {
      Postgres postgres = primary(place).postgres();
      place.stallArchive(true);

      Mailbox<Boolean> failed =
          Cluster.inBackground(place, () -> postgres.stop(StopMode.FAST, Duration.ofHours(1)));
      place.until(() -> postgres.shutdownCheckpoint().isPresent());
      Cluster.awaitStandstill(place, postgres, postgres::endLastProcesses);
      assertThat(postgres.process()).isPresent();

      place.stallArchive(false);
      assertThat(failed.take(LIMIT)).contains(false);
      assertThat(postgres.process()).isEmpty();
    });
  }

  private static Node primary(Place place) {
    Node one = place.one();
    one.postgres().configure(place.archiving());
    one.postgres().startAsPrimary(LIMIT, () -> true);
    one.createTable();
    return one;
  }

  private static void replica(Place place, Node node, Node source) {
    node.postgres().configure(place.archiving());
    node.postgres().startAsReplica(Optional.of(source.upstream()), LIMIT);
    Cluster.catchesUp(place, node, source);
  }
}
