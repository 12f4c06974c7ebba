package dev.ordeal.agent.policy.rules;

import static dev.ordeal.agent.policy.Decisions.decides;

import dev.ordeal.agent.policy.MemoryUpdate;
import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.AgentMemory;
import dev.ordeal.agent.policy.model.SynchronousMode;
import dev.ordeal.agent.policy.model.Tags;
import org.junit.jupiter.api.Test;

/** node1 is a replica, and the store has neither a leader nor a system identifier. */
class ClusterUninitializedTest {
  private static final String RULE = "cluster-uninitialized";

  private static Seen replica() {
    return Seen.replica().noLeader().uninitialized();
  }

  @Test
  void a_replica_that_has_seen_a_leader_initializes_the_cluster_again() {
    decides(replica(), RULE, new Action.CreateInitialize("71"));
  }

  @Test
  void a_replica_that_has_not_seen_a_leader_waits() {
    decides(replica().remembers(AgentMemory.NONE), RULE);
  }

  /** node1 was the last leader and has been demoted. */
  private static Seen lastLeader() {
    AgentMemory leading = MemoryUpdate.after(Seen.leader().now());
    return replica()
        .remembers(MemoryUpdate.after(replica().remembers(leading).now()))
        .mode(SynchronousMode.ON, false, 1);
  }

  @Test
  void in_synchronous_mode_the_last_leader_initializes_it_if_no_member_has_led_since() {
    decides(
        lastLeader().answers("node2", false, 1000).answers("node3", false, 900),
        RULE,
        new Action.CreateInitialize("71"));
    decides(lastLeader().answers("node2", false, 1000).silent("node3"), RULE);
    decides(lastLeader().answers("node2", false, 1001).answers("node3", false, 900), RULE);
    decides(lastLeader().answersOn(2, "node2", 1000, Tags.NONE), RULE);
    decides(lastLeader().answersWithoutPosition("node2"), RULE);
  }

  @Test
  void in_synchronous_mode_other_replicas_wait() {
    decides(replica().mode(SynchronousMode.ON, false, 1), RULE);
    decides(replica().mode(SynchronousMode.QUORUM, false, 1), RULE);
  }
}
