package dev.ordeal.agent.policy.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.MemoryUpdate;
import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.Settings;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.AgentMemory;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.SynchronousMode;
import dev.ordeal.agent.policy.model.Tags;
import dev.ordeal.agent.policy.model.Upstream;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The leader key is free, and node3 does not take it. The time to live is 30 s. */
class PrecedenceTest {
  private static final Duration TURN = Duration.ofSeconds(32);

  /** The first cycle has seen the members under a leader. */
  private static Seen race() {
    return Seen.replica().nextCycle(Duration.ZERO).noLeader().released().silent("node2");
  }

  @Test
  void a_replica_that_is_ahead_is_first_a_source_of_wal_and_then_passed_over() {
    Seen seen = race().answers("node3", false, 2000);
    assertThat(seen.decision().actions()).isEmpty();
    assertThat(seen.nextCycle(Duration.ofSeconds(2)).decision().actions())
        .containsExactly(
            new Action.Follow(Optional.of(new Upstream("node3", "node3", 5432, Optional.empty()))));
    assertThat(seen.nextCycle(TURN.minusSeconds(3)).decision().takesKey()).isFalse();
    assertThat(seen.nextCycle(Duration.ofSeconds(1)).decision().takesKey()).isTrue();
  }

  @Test
  void a_missing_vote_is_never_passed_over() {
    Seen seen =
        race()
            .mode(SynchronousMode.QUORUM, false, 1)
            .sync("node2", Set.of("node1", "node3"), 1)
            .answers("node3", false, 2000);
    assertThat(seen.nextCycle(TURN).nextCycle(TURN).decision().reason())
        .contains("not enough votes");
  }

  @Test
  void the_time_in_maintenance_mode_does_not_count() {
    Seen seen = race().answers("node3", false, 1000, new Tags(Map.of("failover_priority", 2)));
    seen.settings(Settings.paused(SynchronousMode.OFF))
        .nextCycle(TURN)
        .settings(DynamicSettings.DEFAULTS);
    assertThat(seen.decision().reason()).contains("priority 2");
    assertThat(seen.nextCycle(TURN).decision().takesKey()).isTrue();
  }

  @Test
  void a_switchover_that_is_scheduled_for_later_gives_no_precedence() {
    Seen seen = race().answers("node3", false, 1000);
    assertThat(
            seen.scheduledSwitchover("node2", "node3", Instant.parse("2099-01-01T00:00:00Z"))
                .decision()
                .takesKey())
        .isTrue();
    assertThat(
            seen.scheduledSwitchover("node2", "node3", Instant.parse("2026-11-25T00:00:00Z"))
                .decision()
                .reason())
        .contains("waiting for node3");
  }

  /** It was promoted manually in maintenance mode, to the same number as the leader. */
  @Test
  void a_replica_with_a_duplicate_timeline_neither_runs_nor_holds_up_the_others() {
    AgentMemory knows =
        MemoryUpdate.after(
            Seen.replica().settings(Settings.paused(SynchronousMode.OFF)).namesake().now());
    Seen duplicate =
        Seen.replica().remembers(knows).noLeader().released().answers("node3", false, 900);
    assertThat(duplicate.decision().reason()).contains("but different WAL");
    assertThat(
            duplicate.failoverRequest(Optional.empty(), Optional.of("node1")).decision().takesKey())
        .isTrue();
    Seen other =
        race()
            .published("node3", Map.of(Member.DUPLICATE_TIMELINE, true))
            .answers("node3", false, 2000);
    assertThat(other.decision().takesKey()).isTrue();
  }
}
