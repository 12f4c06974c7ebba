package dev.ordeal.agent.policy.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.PeersToAsk;
import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.AgentMemory;
import dev.ordeal.agent.policy.model.ClusterRecord;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.SynchronousMode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** This node holds a leader key that is older than the one that node2 has held. */
class RestoredLeaderKeyTest {
  private static final ClusterRecord LATER =
      new ClusterRecord(
          Optional.of("71"),
          0,
          1,
          List.of(),
          false,
          Optional.of(new ClusterRecord.Leader("node2", 1_000_000)),
          1,
          SyncState.ABSENT,
          new TreeMap<>());

  private static Seen down() {
    return Seen.leader().server(ServerState.CRASHED);
  }

  @Test
  void the_key_is_not_used_while_the_server_is_down_or_starts() {
    for (Seen story : new Seen[] {down(), down().job(Job.Kind.REJOIN)}) {
      Decision decision = story.record(LATER).decision();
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
            .answers("node3", false, 2000)
            .record(LATER);
    assertThat(story.nextCycle(Duration.ofSeconds(31)).decision().actions())
        .containsExactly(new Action.DeleteSync(3), new Action.ReleaseLeaderKey());
  }

  @Test
  void a_node_that_has_run_as_the_primary_under_it_begins_an_epoch_and_may_restart_its_server() {
    Seen leader = Seen.leader().record(LATER);
    assertThat(leader.decision().actions()).containsExactly(new Action.BeginEpoch("node1"));
    assertThat(
            leader
                .epoch(1)
                .nextCycle(Duration.ZERO)
                .server(ServerState.CRASHED)
                .decision()
                .actions())
        .containsExactly(new Action.StartAsPrimary());
  }

  @Test
  void a_node_that_was_down_during_the_later_term_learns_of_it_before_it_is_promoted() {
    Seen returned = Seen.leader().replicaServer().remembers(AgentMemory.NONE);
    assertThat(PeersToAsk.addresses(returned.now())).containsKeys("node2", "node3");
    returned.silent("node2").peersRecord(LATER).answers("node3", false, 2000);
    assertThat(returned.decision().promotes()).isFalse();
    assertThat(returned.nextCycle(Duration.ZERO).decision().reason())
        .contains("node2 may still accept writes");
  }

  @Test
  void a_key_that_this_agent_has_won_is_not_taken_for_a_restored_one() {
    Seen winner = Seen.leader().replicaServer().record(LATER);
    AgentMemory memory = winner.now().memory();
    assertThat(winner.remembers(memory.with(memory.store().withKeyWon())).decision().actions())
        .containsSubsequence(new Action.BeginEpoch("node1"), new Action.Promote());
  }
}
