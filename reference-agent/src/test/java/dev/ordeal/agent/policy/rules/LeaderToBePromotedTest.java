package dev.ordeal.agent.policy.rules;

import static dev.ordeal.agent.policy.Decisions.decides;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.CyclePace;
import dev.ordeal.agent.policy.MemoryUpdate;
import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.Settings;
import dev.ordeal.agent.policy.model.AgentMemory;
import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.SynchronousMode;
import dev.ordeal.names.Lsn;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LeaderToBePromotedTest {
  private static final String RULE = "leader-to-be-promoted";

  private static HistoryLine end(int timeline) {
    return new HistoryLine(timeline, new Lsn(900), "", Optional.empty(), Optional.empty());
  }

  /** The cluster is on its second timeline, and node2 has claimed the third. */
  private static Seen replica() {
    return Seen.replica().claimed(3, 4).history(end(1));
  }

  @Test
  void replicas_and_stopped_servers_wait_until_the_new_leader_is_promoted() {
    decides(replica().upstream(Optional.empty()), RULE);
    decides(replica().server(ServerState.STOPPED), RULE);
    assertThat(replica().history(end(1), end(2)).decision().rule()).isEqualTo("following");
    assertThat(replica().history(end(1), end(2)).server(ServerState.STOPPED).decision().rule())
        .isEqualTo("server-down");
  }

  @Test
  void they_wait_for_at_most_a_second() {
    AgentMemory before = MemoryUpdate.after(replica().now());
    Seen later = replica().remembers(before).later(Duration.ofMillis(900));
    assertThat(later.decision().rule()).isEqualTo(RULE);
    Observation now = later.now();
    assertThat(CyclePace.due(now, now.lease(), false).since(now.now()))
        .isEqualTo(Duration.ofMillis(100));
    AgentMemory still = MemoryUpdate.after(now);
    assertThat(replica().remembers(still).later(Duration.ofSeconds(1)).decision().rule())
        .isEqualTo("following");
  }

  @Test
  void the_wait_starts_again_for_the_next_leader() {
    AgentMemory before = MemoryUpdate.after(replica().now());
    Seen later = replica().remembers(before).later(Duration.ofSeconds(2)).ledBy("node3");
    assertThat(later.decision().rule()).isEqualTo(RULE);
  }

  @Test
  void in_synchronous_or_maintenance_mode_replicas_do_not_wait() {
    assertThat(replica().mode(SynchronousMode.ON, false, 1).decision().rule())
        .isEqualTo("following");
    assertThat(replica().settings(Settings.paused()).decision().rule()).isEqualTo("following");
  }
}
