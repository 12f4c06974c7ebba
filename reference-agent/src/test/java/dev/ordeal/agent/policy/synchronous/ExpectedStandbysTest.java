package dev.ordeal.agent.policy.synchronous;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.SynchronousMode;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExpectedStandbysTest {
  private static Seen standby(SynchronousMode mode, boolean strict) {
    return Seen.replica()
        .mode(mode, strict, 1)
        .sync("node2", Set.of("node1"), 0)
        .referenceAgent("node2");
  }

  private static Seen promoted(long millisAgo) {
    return Seen.leader()
        .mode(SynchronousMode.ON, false, 1)
        .referenceAgent("node3")
        .sync("node1", Set.of(), 0)
        .names("node3", 1000)
        .primaryFor(Duration.ofMillis(millisAgo));
  }

  @ParameterizedTest
  @CsvSource({"ON, node3", "QUORUM, ANY 1 (node3)"})
  void a_standby_names_the_other_standbys_and_keeps_them_in_its_promotion(
      SynchronousMode mode, String names) {
    Seen seen = standby(mode, false).referenceAgent("node3");
    Action setNames = new Action.SetSynchronousNames(names);
    assertThat(seen.decision().actions()).containsExactly(setNames);
    assertThat(seen.namesNow(names).decision().actions()).isEmpty();
    assertThat(seen.noLeader().released().decision().actions())
        .containsSubsequence(setNames, new Action.Promote());
  }

  @Test
  void with_two_nodes_or_beside_patroni_only_strict_mode_has_names() {
    assertThat(ExpectedStandbys.names(standby(SynchronousMode.ON, false).without("node3").now()))
        .hasToString("");
    assertThat(ExpectedStandbys.names(standby(SynchronousMode.ON, false).now())).hasToString("");
    assertThat(ExpectedStandbys.names(standby(SynchronousMode.ON, true).now()))
        .hasToString("\"no synchronous standby\"");
  }

  @Test
  void a_new_primary_commits_alone_if_no_standby_arrives_in_time_or_none_is_left() {
    Action alone = new Action.SetSynchronousNames("");
    assertThat(SynchronousSteps.next(promoted(1900).now())).isEmpty();
    assertThat(SynchronousSteps.next(promoted(2000).now())).startsWith(alone);
    assertThat(SynchronousSteps.next(promoted(0).without("node3").now())).startsWith(alone);
  }

  @Test
  void the_checkpoint_after_a_promotion_waits_for_the_names_but_not_for_long() {
    assertThat(ExpectedStandbys.delayCheckpoint(promoted(3000).now())).isTrue();
    assertThat(ExpectedStandbys.delayCheckpoint(promoted(3000).namesNow("").now())).isTrue();
    assertThat(
            ExpectedStandbys.delayCheckpoint(promoted(0).sync("node1", Set.of("node3"), 0).now()))
        .isFalse();
    assertThat(ExpectedStandbys.delayCheckpoint(promoted(5000).now())).isFalse();
  }

  /** Whatever became of node2's agent during its promotion, and whatever the history shows. */
  @ParameterizedTest
  @CsvSource({"ON", "QUORUM"})
  void no_other_node_is_promoted_beside_a_server_that_may_commit_alone(SynchronousMode mode) {
    Seen seen =
        standby(mode, false).noLeader().released().silent("node2").answers("node3", false, 1000);
    assertThat(seen.decision().promotes()).isTrue();
    assertThat(seen.sync("node2", Set.of(), 0).decision().promotes()).isFalse();
    assertThat(seen.sync("node2", Set.of("node3"), 0).silent("node3").decision().promotes())
        .isFalse();
  }
}
