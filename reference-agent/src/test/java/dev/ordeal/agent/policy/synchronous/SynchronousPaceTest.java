package dev.ordeal.agent.policy.synchronous;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.model.SynchronousMode;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SynchronousPaceTest {
  private static final Duration LONG_AFTER = Duration.ofSeconds(11);

  /** A primary whose synchronous names have just changed. */
  private static Seen leader(String names, String... inTheKey) {
    return Seen.leader()
        .mode(SynchronousMode.ON, false, 1)
        .sync("node1", Set.of(inTheKey), 0)
        .names(names, 0);
  }

  @Test
  void a_new_primary_has_short_cycles_until_its_standbys_connect() {
    assertThat(SynchronousPace.of(leader("").now())).contains(Duration.ofMillis(100));
    assertThat(SynchronousPace.of(leader("").later(LONG_AFTER).now())).isEmpty();
  }

  @Test
  void a_standby_that_commits_wait_for_is_added_to_the_key_soon() {
    assertThat(SynchronousPace.of(leader("node2").now())).contains(Duration.ofMillis(100));
    assertThat(SynchronousPace.of(leader("node2").later(LONG_AFTER).now()))
        .contains(Duration.ofMillis(350));
  }

  @Test
  void one_of_two_wanted_standbys_is_not_enough_while_another_may_connect() {
    Seen wantsTwo = leader("node2", "node2").mode(SynchronousMode.ON, false, 2);
    assertThat(SynchronousPace.of(wantsTwo.now())).contains(Duration.ofMillis(100));
    assertThat(SynchronousPace.of(wantsTwo.without("node3").now())).isEmpty();
  }

  @Test
  void every_connected_standby_is_wanted_as_a_voter() {
    Seen quorum =
        leader("ANY 1 (node2)", "node2")
            .mode(SynchronousMode.QUORUM, false, 1)
            .standby("node2", "quorum", 0);
    assertThat(SynchronousPace.of(quorum.now())).isEmpty();
    assertThat(SynchronousPace.of(quorum.standby("node3", "async", 0).now()))
        .contains(Duration.ofMillis(100));
  }

  @Test
  void a_complete_state_another_leader_or_asynchronous_mode_sets_no_pace() {
    assertThat(SynchronousPace.of(leader("node2", "node2").now())).isEmpty();
    assertThat(SynchronousPace.of(leader("").ledBy("node2").now())).isEmpty();
    assertThat(SynchronousPace.of(leader("").mode(SynchronousMode.OFF, false, 1).now())).isEmpty();
  }
}
