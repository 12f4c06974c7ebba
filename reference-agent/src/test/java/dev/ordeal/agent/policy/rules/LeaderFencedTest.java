package dev.ordeal.agent.policy.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.Settings;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.SynchronousMode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LeaderFencedTest {
  private static final LeaseId OWN = LeaseId.of(7);
  private static final LeaseId OF_NODE2 = LeaseId.of(8);

  private static List<Action> standing(Seen seen) {
    return HaPolicy.standing(seen.now()).stream().flatMap(it -> it.actions().stream()).toList();
  }

  private static Seen paused() {
    return Seen.leader().settings(Settings.paused(SynchronousMode.OFF));
  }

  @Test
  void a_leader_stays_guarded_in_maintenance_mode_until_the_store_has_its_mark() {
    assertThat(standing(paused()))
        .containsExactly(new Action.MarkUnfenced(), new Action.ReleaseServer());
    assertThat(standing(paused().storeUnreachable())).isEmpty();
    assertThat(standing(paused().unfenced("node1", OWN).storeUnreachable()))
        .containsExactly(new Action.ReleaseServer());
  }

  @Test
  void afterwards_it_is_guarded_before_the_mark_goes() {
    assertThat(standing(Seen.leader().unfenced("node1", OWN)))
        .containsExactly(new Action.GuardServer(OWN), new Action.ClearUnfenced());
  }

  @Test
  void another_member_removes_the_mark_only_of_an_agent_that_was_replaced() {
    Seen replica = Seen.replica().unfenced("node2", OF_NODE2);
    assertThat(standing(replica)).doesNotContain(new Action.ClearUnfenced());
    assertThat(standing(replica.anotherLease("node2"))).contains(new Action.ClearUnfenced());
    assertThat(standing(replica.published("node2", Map.of("pause", true))))
        .doesNotContain(new Action.ClearUnfenced());
    assertThat(standing(replica.ledBy("node3"))).contains(new Action.ClearUnfenced());
  }

  /** Patroni releases the leader key without deleting the mark. */
  @Test
  void nobody_waits_for_a_marked_node_whose_server_has_stopped() {
    Seen seen =
        Seen.replica()
            .noLeader()
            .released()
            .unfenced("node2", OF_NODE2)
            .answersWithoutPosition("node2");
    assertThat(seen.decision().takesKey()).isFalse();
    assertThat(seen.stopped("node2").decision().takesKey()).isTrue();
  }

  @Test
  void no_replica_is_elected_until_the_marked_node_answers_as_a_replica_or_an_operator_decides() {
    Seen seen = Seen.replica().noLeader().released().unfenced("node2", OF_NODE2).silent("node2");
    assertThat(seen.decision().reason()).contains("node2 was the leader in maintenance mode");
    assertThat(
            seen.failoverRequest(Optional.of("node2"), Optional.of("node1")).decision().takesKey())
        .isFalse();
    assertThat(seen.answers("node2", false, 1000).decision().takesKey()).isTrue();
    assertThat(
            seen.silent("node2")
                .failoverRequest(Optional.empty(), Optional.of("node1"))
                .decision()
                .takesKey())
        .isTrue();
  }
}
