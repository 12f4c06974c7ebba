package dev.ordeal.agent.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.DynamicSettings.StandbyCluster;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PeersToAskTest {
  private static void asks(Seen seen, String... names) {
    assertThat(PeersToAsk.addresses(seen.now()).keySet()).containsExactly(names);
  }

  @Test
  void a_leader_asks_the_other_members_before_a_switchover() {
    asks(Seen.leader().failoverRequest(Optional.of("node1"), Optional.empty()), "node2", "node3");
    asks(Seen.leader());
  }

  /** Otherwise the leader that has just stopped could delay it. */
  @Test
  void a_replica_that_was_given_the_key_does_not_ask() {
    asks(Seen.leader().replicaServer().failoverRequest(Optional.of("node2"), Optional.of("node1")));
  }

  @Test
  void the_leader_of_a_standby_cluster_is_a_replica_and_asks() {
    var cluster =
        new StandbyCluster(
            Optional.of("far"), Optional.of(5433), Optional.empty(), new TreeMap<>(), List.of());
    Seen leader = Seen.leader().settings(Settings.following(cluster)).replicaServer();
    asks(leader.failoverRequest(Optional.of("node1"), Optional.empty()), "node2", "node3");
  }

  @Test
  void without_a_leader_all_members_are_asked() {
    asks(Seen.replica().noLeader(), "node2", "node3");
  }

  @Test
  void a_replica_without_the_store_asks_once_its_lease_has_run_out() {
    asks(Seen.replica().storeUnreachable());
    asks(Seen.replica().storeUnreachable().leaseRunOut(), "node2", "node3");
    asks(Seen.leader().storeUnreachable().leaseRunOut());
  }
}
