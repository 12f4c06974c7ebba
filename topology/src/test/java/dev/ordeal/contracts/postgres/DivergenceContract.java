package dev.ordeal.contracts.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.cycle.Postgres;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.WalComparison;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Diverged WAL: detection, rewind and timelines. */
public interface DivergenceContract extends ServerFixture {
  @Test
  default void a_crashed_primary_with_more_wal_than_its_successor_is_rewound() {
    at(place -> {
      Node one = Cluster.primary(place);
      Node two = place.two();
      Cluster.replica(place, two, one);
      Cluster.writes(one, 1);
      Cluster.catchesUp(place, two, one);
      Cluster.stopsStreaming(place, two);
      Cluster.writes(one, 2);
      one.kill();
      assertThat(one.postgres().compareWal(two.upstream())).contains(WalComparison.CONTINUES);
      two.postgres().promote(2);
      Cluster.writes(two, 3);
      assertThat(one.postgres().compareWal(two.upstream())).contains(WalComparison.DIVERGED);
      one.postgres().rewind(two.upstream());
      Server rewound = one.postgres().inspect();
      assertThat(rewound.isDown()).isTrue();
      assertThat(rewound.wal().timeline()).contains(2);
      one.postgres().startAsReplica(Optional.of(two.upstream()), LIMIT);
      Cluster.catchesUp(place, one, two);
      assertThat(one.rows()).containsExactly(1L, 3L);
      assertThat(one.postgres().compareWal(two.upstream())).contains(WalComparison.CONTINUES);
    });
  }

  @Test
  default void a_crashed_primary_whose_successor_has_all_its_wal_needs_no_rewind() {
    at(place -> {
      Node one = Cluster.primary(place);
      Node two = place.two();
      Cluster.replica(place, two, one);
      Cluster.writes(one, 1);
      Cluster.catchesUp(place, two, one);
      one.kill();
      two.postgres().promote(2);
      Cluster.writes(two, 2);
      assertThat(one.postgres().compareWal(two.upstream())).contains(WalComparison.CONTINUES);
      one.postgres().startAsReplica(Optional.of(two.upstream()), LIMIT);
      Cluster.catchesUp(place, one, two);
      assertThat(one.rows()).containsExactly(1L, 2L);
    });
  }

  /** A rewind must remove the segments of the undone timeline, or PostgreSQL would read them. */
  @Test
  default void an_undone_timeline_does_not_block_a_later_one_with_its_number() {
    at(place -> {
      Node one = Cluster.primaryOfTwo(place);
      Node two = place.two();
      Node three = place.three();
      three.postgres().promote(2);
      Cluster.writes(three, 1);
      three.postgres().stop(StopMode.IMMEDIATE, LIMIT);
      for (long row = 2; row < 200; row++) {
        Cluster.writes(one, row);
      }
      assertThat(three.hasWalOf(2)).isTrue();
      three.postgres().rewind(one.upstream());
      assertThat(three.hasWalOf(2)).isFalse();
      three.postgres().startAsReplica(Optional.of(one.upstream()), LIMIT);
      Cluster.catchesUp(place, three, one);
      Cluster.catchesUp(place, two, one);
      one.postgres().stop(StopMode.IMMEDIATE, LIMIT);
      two.postgres().promote(2);
      three.postgres().follow(Optional.of(two.upstream()));
      Cluster.writes(two, 200);
      Cluster.catchesUp(place, three, two);
      assertThat(three.postgres().inspect().wal().timeline()).contains(2);
      assertThat(three.rows()).hasSize(199).doesNotContain(1L).contains(200L);
    });
  }

  @Test
  default void a_stopped_primary_with_more_wal_than_its_successor_has_diverged() {
    at(place -> {
      Node one = Cluster.primary(place);
      Node two = place.two();
      Cluster.replica(place, two, one);
      Cluster.stopsStreaming(place, two);
      Cluster.writes(one, 1);
      one.postgres().stop(StopMode.FAST, LIMIT);
      two.postgres().promote(2);
      assertThat(one.postgres().compareWal(two.upstream())).contains(WalComparison.DIVERGED);
      one.postgres().rewind(two.upstream());
      one.postgres().startAsReplica(Optional.of(two.upstream()), LIMIT);
      Cluster.catchesUp(place, one, two);
      assertThat(one.rows()).isEmpty();
    });
  }

  @Test
  default void a_replica_that_is_ahead_of_the_new_primary_has_diverged() {
    at(place -> {
      Node one = Cluster.primaryAheadOfTwo(place);
      Node two = place.two();
      Node three = place.three();
      one.kill();
      two.postgres().promote(2);
      assertThat(three.postgres().inspect().isReplica()).isTrue();
      assertThat(three.postgres().compareWal(two.upstream())).contains(WalComparison.DIVERGED);
      three.postgres().stop(StopMode.FAST, LIMIT);
      assertThat(three.postgres().compareWal(two.upstream())).contains(WalComparison.DIVERGED);
    });
  }

  /** Node two is promoted manually, and the successor of node one then uses the same number. */
  @Test
  default void two_timelines_with_the_same_number_are_told_apart_by_their_start() {
    at(place -> {
      Node one = Cluster.primaryOfTwo(place);
      Node two = place.two();
      Node three = place.three();
      two.postgres().promote(2);
      Cluster.writes(one, 1);
      Cluster.catchesUp(place, three, one);
      one.kill();
      three.postgres().promote(2);
      assertThat(two.postgres().compareWal(three.upstream()))
          .contains(WalComparison.DUPLICATE_TIMELINE);
      two.postgres().stop(StopMode.FAST, LIMIT);
      assertThat(two.postgres().compareWal(three.upstream()))
          .contains(WalComparison.DUPLICATE_TIMELINE);
    });
  }

  /** Both have all WAL of node one, and are promoted at the same position. */
  @Test
  default void two_timelines_with_the_same_number_and_start_are_told_apart_by_their_writer() {
    at(place -> {
      Node one = Cluster.primaryOfTwo(place);
      Node two = place.two();
      Node three = place.three();
      one.postgres().stop(StopMode.FAST, LIMIT);
      two.postgres().promote(2);
      assertThat(two.postgres().inspect().isPrimary()).isTrue();
      assertThat(two.postgres().compareWal(three.upstream())).contains(WalComparison.UNKNOWN);
      three.postgres().promote(2);
      assertThat(two.postgres().compareWal(three.upstream()))
          .contains(WalComparison.DUPLICATE_TIMELINE);
      two.postgres().stop(StopMode.FAST, LIMIT);
      assertThat(two.postgres().compareWal(three.upstream()))
          .contains(WalComparison.DUPLICATE_TIMELINE);
      two.postgres().startAsReplica(Optional.of(three.upstream()), LIMIT);
      assertThat(two.postgres().compareWal(three.upstream()))
          .contains(WalComparison.DUPLICATE_TIMELINE);
    });
  }

  /** Node two is promoted and stopped while it has no agent. */
  @Test
  default void a_new_agent_knows_that_its_server_has_written_to_a_timeline() {
    at(place -> {
      Node one = Cluster.primaryOfTwo(place);
      Node two = place.two();
      Node three = place.three();
      one.postgres().stop(StopMode.FAST, LIMIT);
      two.postgres().promote(2);
      two.postgres().stop(StopMode.FAST, LIMIT);
      three.postgres().promote(2);

      Postgres second = two.anotherAgent();
      second.configure(place.settings());
      second.inspect();
      assertThat(second.compareWal(three.upstream())).contains(WalComparison.DUPLICATE_TIMELINE);
      second.startAsReplica(Optional.empty(), LIMIT);

      Postgres third = two.anotherAgent();
      third.inspect();
      assertThat(third.compareWal(three.upstream())).contains(WalComparison.DUPLICATE_TIMELINE);

      third.configure(place.settings());
      third.stop(StopMode.FAST, LIMIT);
      third.baseBackupFrom(three.member());
      third.inspect();
      assertThat(third.compareWal(three.upstream())).contains(WalComparison.CONTINUES);
    });
  }

  /**
   * A server recovers to the newest timeline that it knows, and fails if its own WAL is past the
   * fork.
   */
  @Test
  default void a_replica_that_knows_a_timeline_forked_before_its_own_position_starts_again() {
    at(place -> {
      Node one = Cluster.primaryAheadOfTwo(place);
      Node two = place.two();
      Node three = place.three();
      one.kill();
      two.postgres().promote(2);
      three.postgres().follow(Optional.of(two.upstream()));
      place.until(() -> three.hasHistoryOf(2));
      three.postgres().stop(StopMode.FAST, LIMIT);
      two.kill();
      one.postgres().startAsPrimary(LIMIT, () -> true);
      assertThat(three.postgres().compareWal(one.upstream())).contains(WalComparison.CONTINUES);
      three.postgres().startAsReplica(Optional.of(one.upstream()), LIMIT);
      Cluster.catchesUp(place, three, one);
      assertThat(three.rows()).containsExactly(1L);
    });
  }

  @Test
  default void a_replica_that_knows_a_sibling_of_its_timeline_starts_again() {
    at(place -> {
      Node one = Cluster.primaryOfTwo(place);
      Node two = place.two();
      Node three = place.three();
      one.postgres().stop(StopMode.FAST, LIMIT);
      two.postgres().promote(2);
      Cluster.writes(two, 1);
      two.postgres().stop(StopMode.FAST, LIMIT);
      three.postgres().promote(3);
      two.postgres().startAsReplica(Optional.of(three.upstream()), LIMIT);
      place.until(() -> two.hasHistoryOf(3));
      two.postgres().stop(StopMode.FAST, LIMIT);

      two.postgres().startAsReplica(Optional.empty(), LIMIT);
      assertThat(two.rows()).containsExactly(1L);
    });
  }

  /** Its control file still names timeline 1, from which recovery has to find timeline 3. */
  @Test
  default void a_replica_that_crashes_after_a_skipped_timeline_keeps_its_commits() {
    at(place -> {
      Node one = Cluster.primaryOfTwo(place);
      Node two = place.two();
      Node three = place.three();
      one.postgres().stop(StopMode.FAST, LIMIT);
      two.postgres().promote(3);
      three.postgres().follow(Optional.of(two.upstream()));
      Cluster.writes(two, 1);
      Cluster.catchesUp(place, three, two);
      two.kill();
      three.kill();

      three.postgres().startAsReplica(Optional.empty(), LIMIT);
      place.until(() -> three.postgres().inspect().wal().position().isPresent());
      three.postgres().promote(4);
      assertThat(three.rows()).containsExactly(1L);
    });
  }

  @Test
  default void a_replica_whose_source_has_removed_the_next_wal_is_left_behind() {
    at(place -> {
      Node one = Cluster.primary(place);
      Node two = place.two();
      Cluster.replica(place, two, one);
      Cluster.stopsStreaming(place, two);
      Cluster.writes(one, 1);
      assertThat(two.postgres().isLeftBehind(one.upstream())).contains(false);
      one.removeOldWal();
      Cluster.writes(one, 2);
      assertThat(two.postgres().compareWal(one.upstream())).contains(WalComparison.CONTINUES);
      assertThat(two.postgres().isLeftBehind(one.upstream())).contains(true);
      one.kill();
      assertThat(two.postgres().isLeftBehind(one.upstream())).isNotEqualTo(Optional.of(true));
    });
  }

  @Test
  default void a_copy_beside_the_data_replaces_it_only_if_it_succeeds() {
    at(place -> {
      Node one = Cluster.primary(place);
      Node two = place.two();
      Cluster.replica(place, two, one);
      assertThat(two.postgres().canCopyBeside(false)).isTrue();
      two.postgres().stop(StopMode.FAST, LIMIT);
      Cluster.writes(one, 1);
      two.postgres().copyBeside(one.member(), false);
      one.kill();
      assertThatThrownBy(() -> two.postgres().copyBeside(one.member(), false))
          .isInstanceOf(PortFailure.Refused.class);
      two.postgres().startAsReplica(Optional.empty(), LIMIT);
      assertThat(two.rows()).containsExactly(1L);
    });
  }

  @Test
  default void no_server_is_rewound_to_a_replica_or_to_a_stopped_server() {
    at(place -> {
      Node one = Cluster.primary(place);
      Node two = place.two();
      Cluster.replica(place, two, one);
      assertThatThrownBy(() -> place.three().postgres().rewind(two.upstream()))
          .isInstanceOf(PortFailure.Refused.class);
      one.postgres().stop(StopMode.FAST, LIMIT);
      assertThatThrownBy(() -> place.three().postgres().rewind(one.upstream()))
          .isInstanceOf(PortFailure.Unavailable.class);
      assertThat(place.three().postgres().compareWal(one.upstream())).isEmpty();
      assertThat(place.three().postgres().inspect().data().cleanlyStopped()).isTrue();
    });
  }
}
