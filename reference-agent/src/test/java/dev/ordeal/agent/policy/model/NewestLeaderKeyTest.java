package dev.ordeal.agent.policy.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.MemoryUpdate;
import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.rules.HaPolicy;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** This node holds a leader key that is older than the one it saw node2 hold. */
class NewestLeaderKeyTest {
  private static Observation afterRestore(Seen story) {
    Observation seen = story.now();
    Moment now = seen.now();
    var newer =
        new NewestLeaderKey(new LeaderKey("node2", LeaseId.of(8), 1_000_000), Optional.empty());
    AgentMemory old = seen.memory();
    return with(
        seen,
        new AgentMemory(
            old.server(),
            old.failures(),
            old.lastLeader(),
            Optional.of(
                new LastStoreRead(now, LeaseId.of(8), false, 0, 0, 0, 0, Optional.of(newer))),
            old.vacancy(),
            old.takeUnanswered(),
            old.synchronous(),
            BallotMemory.NONE));
  }

  private static Observation with(Observation seen, AgentMemory memory) {
    return new Observation(
        seen.now(),
        seen.wallClock(),
        seen.node(),
        seen.settings(),
        seen.fromStore(),
        seen.fromServer(),
        seen.fromPeers(),
        seen.job(),
        seen.wanted(),
        memory);
  }

  private static Seen down() {
    return Seen.leader().server(ServerState.CRASHED);
  }

  @Test
  void the_key_is_not_used_while_the_server_is_down_or_starts() {
    for (Seen story : new Seen[] {down(), down().job(Job.Kind.REJOIN)}) {
      Decision decision = HaPolicy.STANDARD.decide(afterRestore(story));
      assertThat(decision.rule()).isEqualTo("store-restored");
      assertThat(decision.actions()).isEmpty();
    }
  }

  @Test
  void the_restored_sync_key_is_deleted_although_a_member_does_not_answer() {
    Seen story =
        Seen.leader()
            .replicaServer()
            .mode(SynchronousMode.ON, false, 1)
            .sync("node1", Set.of("node2"), 0)
            .silent("node2")
            .answers("node3", false, 2000);
    AgentMemory noticed = MemoryUpdate.after(afterRestore(story));
    Observation later = with(story.later(Duration.ofSeconds(31)).now(), noticed);
    assertThat(HaPolicy.STANDARD.decide(later).actions())
        .containsExactly(new Action.DeleteSync(3), new Action.ReleaseLeaderKey());
  }

  @Test
  void a_node_that_has_run_as_the_primary_under_it_may_restart_its_server() {
    AgentMemory memory = MemoryUpdate.after(afterRestore(Seen.leader()));
    assertThat(HaPolicy.STANDARD.decide(with(down().now(), memory)).actions())
        .containsExactly(new Action.StartAsPrimary());
  }
}
