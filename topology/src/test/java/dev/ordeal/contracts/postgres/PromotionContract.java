package dev.ordeal.contracts.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.WalComparison;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.TaskGroup;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Promotion of a replica to a primary. */
public interface PromotionContract extends ServerFixture {
  @Test
  default void a_promoted_replica_accepts_writes_on_a_new_timeline_and_reports_its_history() {
    at(place -> {
      Node one = Cluster.primary(place);
      Node two = place.two();
      Cluster.replica(place, two, one);
      Cluster.writes(one, 1);
      Cluster.catchesUp(place, two, one);
      one.postgres().stop(StopMode.IMMEDIATE, LIMIT);
      Lsn end = two.postgres().inspect().wal().replayed().orElseThrow();
      two.postgres().promote(2);
      Cluster.writes(two, 2);
      assertThat(two.rows()).containsExactly(1L, 2L);
      Server seen = two.postgres().inspect();
      assertThat(seen.isPrimary()).isTrue();
      assertThat(seen.wal().timeline()).contains(2);
      assertThat(seen.data().standbySignal()).isFalse();
      assertThat(seen.replication().upstream()).isEmpty();
      assertThat(seen.replication().streaming()).isFalse();
      List<HistoryLine> history = two.postgres().timelineHistory();
      assertThat(history).hasSize(1);
      assertThat(history.getFirst().timeline()).isEqualTo(1);
      assertThat(history.getFirst().at()).isEqualTo(end);
      assertThat(history.getFirst().reason()).isEqualTo("no recovery target specified");
    });
  }

  /** As a supposed primary of its old timeline, it would take a free key without an election. */
  @Test
  default void a_replica_that_hangs_after_a_manual_promotion_is_not_taken_for_a_primary() {
    at(place -> {
      Node two = Cluster.replicaLeftAlone(place);
      assertThat(two.postgres().inspect().isReplica()).isTrue();
      two.anotherAgent().promote(2);
      two.freeze();
      assertThat(two.postgres().inspect().isPrimary()).isFalse();
    });
  }

  @Test
  default void a_promotion_uses_the_requested_timeline() {
    at(place -> {
      Node two = Cluster.replicaLeftAlone(place);
      two.postgres().promote(5);
      assertThat(two.postgres().inspect().wal().timeline()).contains(5);
      assertThat(two.postgres().timelineHistory())
          .extracting(HistoryLine::timeline)
          .containsExactly(1);
      Node three = place.three();
      Cluster.replica(place, three, two);
      assertThat(three.postgres().inspect().wal().timeline()).contains(5);
    });
  }

  @Test
  default void so_does_one_before_the_first_inspection() {
    at(place -> {
      Node two = Cluster.replicaLeftAlone(place);
      two.anotherAgent().promote(3);
      assertThat(two.postgres().inspect().wal().timeline()).contains(3);
    });
  }

  @Test
  default void a_crash_right_after_a_promotion_undoes_nothing() {
    at(place -> {
      Node two = Cluster.replicaLeftAlone(place);
      two.postgres().promote(2);
      Cluster.writes(two, 1);
      two.kill();
      assertThat(two.postgres().inspect().wal().timeline()).contains(2);
      assertThat(two.postgres().inspect().data().standbySignal()).isFalse();
      two.postgres().startAsPrimary(LIMIT, () -> true);
      assertThat(two.postgres().inspect().wal().timeline()).contains(2);
      assertThat(two.rows()).containsExactly(1L);
    });
  }

  @Test
  default void a_promotion_undone_by_a_crash_fails_and_can_be_repeated() {
    at(place -> {
      Node two = Cluster.replicaLeftAlone(place);
      TaskGroup agent = place.world().group("agent");
      Mailbox<Boolean> unavailable = place.world().mailbox();
      two.startPromotion(
          agent,
          () ->
              unavailable.put(
                  catchThrowable(() -> two.postgres().promote(2))
                      instanceof PortFailure.Unavailable));
      agent.freeze();
      two.crash();
      place.until(() -> two.postgres().status().isPresent());
      // The first call finds the session lost, and the second one opens a new session.
      two.postgres().isLeftBehind(place.one().upstream());
      two.postgres().isLeftBehind(place.one().upstream());
      agent.thaw();
      assertThat(unavailable.take(LIMIT)).contains(true);
      assertThat(two.postgres().inspect().isPrimary()).isFalse();
      two.postgres().promote(2);
      Cluster.writes(two, 1);
      assertThat(two.postgres().inspect().wal().timeline()).contains(2);
    });
  }

  /** After the crash, recovery selects the placeholder of timeline 2. */
  @Test
  default void a_standby_can_be_started_after_a_crash_in_a_promotion_that_skips_a_timeline() {
    at(place -> {
      Node two = Cluster.replicaLeftAlone(place);
      two.postgres().inspect();
      Mailbox<Throwable> failure = place.world().mailbox();
      two.startPromotion(
          place.world().group("agent"),
          () -> failure.put(catchThrowable(() -> two.postgres().promote(3))));
      two.crash();
      assertThat(failure.take(LIMIT)).get().isInstanceOf(PortFailure.Unavailable.class);

      place.until(() -> two.postgres().process().isEmpty());
      two.postgres().startAsReplica(Optional.empty(), LIMIT);
      assertThat(two.hasHistoryOf(2)).isFalse();
    });
  }

  @Test
  default void the_other_nodes_follow_the_new_primary_to_its_timeline() {
    at(place -> {
      Node one = Cluster.primaryOfTwo(place);
      Node two = place.two();
      Node three = place.three();
      Cluster.writes(one, 1);
      Cluster.catchesUp(place, two, one);
      Cluster.catchesUp(place, three, one);
      one.postgres().stop(StopMode.FAST, LIMIT);
      Lsn clean = one.postgres().shutdownCheckpoint().orElseThrow();
      place.until(() ->
          two.postgres()
              .inspect()
              .wal()
              .replayed()
              .filter(at -> at.compareTo(clean) > 0)
              .isPresent());
      two.postgres().promote(2);
      three.postgres().follow(Optional.of(two.upstream()));
      Cluster.writes(two, 2);
      Cluster.catchesUp(place, three, two);
      assertThat(three.rows()).containsExactly(1L, 2L);
      assertThat(three.postgres().inspect().wal().timeline()).contains(2);

      assertThat(one.postgres().compareWal(two.upstream())).contains(WalComparison.CONTINUES);
      one.postgres().startAsReplica(Optional.of(two.upstream()), LIMIT);
      Cluster.catchesUp(place, one, two);
      assertThat(one.rows()).containsExactly(1L, 2L);
      assertThat(one.postgres().inspect().wal().timeline()).contains(2);

      two.postgres().stop(StopMode.IMMEDIATE, LIMIT);
      place.until(() -> !one.postgres().inspect().replication().streaming());
      assertThat(one.postgres().inspect().wal().timeline()).contains(2);
      assertThat(one.postgres().status().orElseThrow().timeline()).isEqualTo(2);
    });
  }
}
