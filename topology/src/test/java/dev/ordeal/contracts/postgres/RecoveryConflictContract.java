package dev.ordeal.contracts.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.names.Lsn;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A standby whose replay waits for a user's query. */
public interface RecoveryConflictContract extends ServerFixture {
  @Test
  default void a_conflicting_query_does_not_hold_up_a_promotion() {
    at(place -> {
      Cluster.replica(place, place.two(), Cluster.primary(place));
      place.two().holdUpReplay(place.one());
      receivesRow(place, place.two());
      place.one().kill();

      promotesWithRow(place, () -> place.two().postgres().promote(2));
    });
  }

  @Test
  default void a_conflicting_query_does_not_hold_up_a_vote() {
    at(place -> {
      Cluster.replica(place, place.two(), Cluster.primary(place));
      place.two().holdUpReplay(place.one());
      Lsn end = receivesRow(place, place.two());

      assertThat(place.two().postgres().disconnect(LIMIT).position().orElseThrow())
          .isGreaterThanOrEqualTo(end);
      assertThat(place.two().rows()).containsExactly(1L);
    });
  }

  @Test
  default void a_standby_follows_a_new_primary_only_after_a_conflicting_query_has_ended() {
    at(place -> {
      Node one = Cluster.primaryOfTwo(place);
      Node three = place.three();
      three.holdUpReplay(one);
      receivesRow(place, three);
      one.postgres().stop(StopMode.FAST, LIMIT);
      place.two().postgres().promote(2);
      three.postgres().follow(Optional.of(place.two().upstream()));
      Cluster.writes(place.two(), 2);
      place.world().sleep(SECOND.multipliedBy(2));
      assertThat(three.postgres().inspect().replication().streaming()).isFalse();

      place.until(() -> {
        three.postgres().endRecoveryConflict();
        return three.rows().equals(List.of(1L, 2L));
      });
    });
  }

  /** Writes row 1 on node one, and returns its end once {@code standby} has it, unreplayed. */
  static Lsn receivesRow(Place place, Node standby) {
    Cluster.writes(place.one(), 1);
    Lsn end = place.one().postgres().inspect().wal().position().orElseThrow();
    place.until(() ->
        standby
            .postgres()
            .inspect()
            .wal()
            .position()
            .filter(at -> at.compareTo(end) >= 0)
            .isPresent());
    assertThat(standby.rows()).isEmpty();
    return end;
  }

  /** The promotion of node two succeeds in time, and has replayed row 1. */
  static void promotesWithRow(Place place, Runnable promotion) {
    assertThat(Cluster.inBackground(place, promotion).take(LIMIT))
        .as("whether the promotion failed")
        .contains(false);
    Cluster.writes(place.two(), 2);
    assertThat(place.two().rows()).containsExactly(1L, 2L);
  }
}
