package dev.ordeal.agent.policy.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.Settings;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.SynchronousMode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StandingRulesTest {
  private static List<Action> actions(Seen seen) {
    return HaPolicy.standing(seen.now()).stream().flatMap(each -> each.actions().stream()).toList();
  }

  @Test
  void a_primary_is_guarded_by_the_lease_of_its_key() {
    assertThat(actions(Seen.leader()))
        .containsExactly(new Action.GuardServer(Seen.leader().now().lease().id().orElseThrow()));
  }

  @Test
  void a_replica_is_guarded_only_from_its_promotion_on() {
    assertThat(actions(Seen.leader().replicaServer())).containsExactly(new Action.ReleaseServer());
    assertThat(actions(Seen.leader().replicaServer().job(Job.Kind.PROMOTE)))
        .hasOnlyElementsOfType(Action.GuardServer.class)
        .hasSize(1);
  }

  @Test
  void the_watchdog_of_a_primary_is_not_fed_once_another_node_leads() {
    assertThat(actions(Seen.leader().ledBy("node2")))
        .containsExactly(new Action.StopFeedingWatchdog());
  }

  @Test
  void a_primary_without_a_valid_lease_keeps_its_deadline() {
    assertThat(actions(Seen.leader().leaseRunOut())).isEmpty();
    assertThat(actions(Seen.leader().noLeader())).isEmpty();
  }

  @Test
  void only_the_agreement_of_all_members_extends_a_lease_without_the_store() {
    Seen cutOff = Seen.leader().storeUnreachable().leaseRunOut();
    assertThat(actions(cutOff)).isEmpty();
    assertThat(actions(cutOff.failsafeAgreed())).containsExactly(new Action.ExtendByFailsafe());
  }

  @Test
  void a_restart_for_paused_replay_is_requested_once_and_not_during_a_job() {
    var request = new Action.RequestRestartOfReplica();
    assertThat(actions(Seen.replica())).doesNotContain(request);
    assertThat(actions(Seen.replica().replayNeedsRestart())).contains(request);
    assertThat(actions(Seen.replica().replayNeedsRestart().wants(true, false, false)))
        .doesNotContain(request);
    assertThat(actions(Seen.replica().replayNeedsRestart().job(Job.Kind.REJOIN)))
        .doesNotContain(request);
  }

  @Test
  void queries_yield_to_replay_on_a_needed_standby_that_does_not_stream_from_the_leader() {
    var end = new Action.EndRecoveryConflict();
    Seen seen = Seen.replica().mode(SynchronousMode.ON, false, 1).sync("node2", Set.of("node1"), 0);

    assertThat(actions(seen)).doesNotContain(end);
    assertThat(actions(seen.ledBy("node3").sync("node3", Set.of("node1"), 0))).contains(end);
    assertThat(actions(seen.sync("node3", Set.of(), 0))).contains(end);
    assertThat(actions(seen.tagged(Map.of("nosync", true)))).doesNotContain(end);
  }

  @Test
  void with_remote_apply_queries_yield_to_replay_on_a_listed_standby_that_streams() {
    var end = new Action.EndRecoveryConflict();
    Seen seen =
        Seen.replica()
            .settings(
                Settings.quorum(
                    Duration.ofSeconds(30), Map.of("synchronous_commit", "remote_apply")));

    assertThat(actions(seen.sync("node2", Set.of("node1"), 0))).contains(end);
    assertThat(actions(seen.sync("node2", Set.of("node3"), 0))).doesNotContain(end);
  }
}
