package dev.ordeal.agent.policy.synchronous;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.Settings;
import java.util.List;
import org.junit.jupiter.api.Test;

/** node1 leads, and a standby may lag by 500 bytes. */
final class SynchronousCandidatesTest {
  private static Seen leader(String synchronousCommit) {
    return Seen.leader().settings(Settings.replacing(500, synchronousCommit));
  }

  private static List<String> names(Seen seen) {
    return SynchronousCandidates.of(seen.now()).stream()
        .map(candidate -> candidate.member().name())
        .toList();
  }

  /** It has all WAL, but commits wait for its replay. */
  @Test
  void a_standby_that_replays_nothing_lags_with_remote_apply() {
    assertThat(names(leader("remote_apply").standby("node2", "sync", 2000, 100)))
        .as("there is no other standby")
        .isEmpty();
    assertThat(
            names(
                leader("remote_apply")
                    .standby("node2", "sync", 2000, 100)
                    .standby("node3", "async", 2000)))
        .containsExactly("node3");
    assertThat(
            names(leader("on").standby("node2", "sync", 2000, 100).standby("node3", "async", 2000)))
        .containsExactly("node2", "node3");
  }

  /** Otherwise bursts of writes would leave no synchronous standby. */
  @Test
  void a_standby_that_is_not_behind_the_others_stays() {
    assertThat(
            names(
                leader("on")
                    .at(9000)
                    .standby("node2", "sync", 1000)
                    .standby("node3", "async", 900)))
        .containsExactly("node2", "node3");
  }
}
