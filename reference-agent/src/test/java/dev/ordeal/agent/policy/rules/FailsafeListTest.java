package dev.ordeal.agent.policy.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.model.StoreView;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The members that a leader asks while the store is unreachable. */
final class FailsafeListTest {
  private static final String ELSEWHERE = "http://node9:8008/patroni";

  private static StoreView listing(Map<String, String> addresses) {
    return Seen.leader().failsafeList(addresses).now().store();
  }

  @Test
  void members_on_the_list_are_asked_even_without_a_member_key() {
    StoreView store = listing(Map.of("node1", ELSEWHERE, "node9", ELSEWHERE));
    assertThat(FailsafeList.toAsk(store, "node1")).containsEntry("node9", ELSEWHERE);
  }

  /** This leader has just added them, and lost the store before it could read the list again. */
  @Test
  void members_are_asked_even_if_the_list_names_only_this_node() {
    StoreView store = listing(Map.of("node1", ELSEWHERE));
    assertThat(FailsafeList.of(Seen.leader().now())).containsKeys("node1", "node2", "node3");
    assertThat(FailsafeList.toAsk(store, "node1")).containsOnlyKeys("node2", "node3");
  }

  @Test
  void a_leader_without_other_members_asks_none() {
    StoreView store = Seen.leader().without("node2").without("node3").now().store();
    assertThat(FailsafeList.toAsk(store, "node1")).isEmpty();
  }

  @Test
  void after_an_outage_a_member_has_a_time_to_live_to_write_its_key_again() {
    Seen back =
        Seen.leader().failsafeList(Map.of("node1", ELSEWHERE, "node3", ELSEWHERE)).without("node3");
    assertThat(FailsafeList.of(back.now())).containsKey("node3");
    assertThat(FailsafeList.of(back.nextCycle(Duration.ofSeconds(20)).now())).containsKey("node3");
    assertThat(FailsafeList.of(back.nextCycle(Duration.ofSeconds(10)).now()))
        .doesNotContainKey("node3");
  }
}
