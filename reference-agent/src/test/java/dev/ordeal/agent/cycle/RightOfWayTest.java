package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.SynchronousMode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The member under test is node1. */
final class RightOfWayTest {
  private static final List<WakeReason> KEY_CHANGED =
      List.of(new WakeReason.StoreChanged("leader"));

  private static Seen replicaAskedFor(String candidate) {
    return Seen.replica().failoverRequest(Optional.of("node2"), Optional.of(candidate));
  }

  @Test
  void a_replica_waits_only_while_the_key_passes_to_another_candidate() {
    assertThat(RightOfWay.goesToCandidate(replicaAskedFor("node3").now(), false, KEY_CHANGED))
        .isTrue();
    assertThat(RightOfWay.goesToCandidate(replicaAskedFor("node3").now(), false, List.of()))
        .isFalse();
    assertThat(RightOfWay.goesToCandidate(replicaAskedFor("node1").now(), false, KEY_CHANGED))
        .isFalse();
    assertThat(RightOfWay.goesToCandidate(Seen.replica().now(), false, KEY_CHANGED)).isFalse();
  }

  @Test
  void a_replica_that_commits_may_wait_for_does_not_wait() {
    Seen seen = replicaAskedFor("node3").mode(SynchronousMode.QUORUM, false, 1);
    assertThat(RightOfWay.goesToCandidate(seen.now(), false, KEY_CHANGED)).isFalse();
  }

  @Test
  void the_leader_waits_only_once_its_server_is_being_stopped() {
    Seen seen = Seen.leader().failoverRequest(Optional.of("node1"), Optional.of("node3"));
    assertThat(RightOfWay.goesToCandidate(seen.now(), false, KEY_CHANGED)).isFalse();
    assertThat(RightOfWay.goesToCandidate(seen.now(), true, List.of())).isTrue();
  }

  @Test
  void only_a_promotion_postpones_clearing_the_request() {
    Action clear = new Action.ClearFailover(3);
    var promotion = new Decision("", "", List.of(new Action.Promote(), clear));
    assertThat(promotion.withoutUpkeep().actions()).containsExactly(new Action.Promote());
    assertThat(promotion.upkeep().actions()).containsExactly(clear);
    assertThat(new Decision("", "", List.of(clear)).withoutUpkeep().actions())
        .containsExactly(clear);
  }
}
