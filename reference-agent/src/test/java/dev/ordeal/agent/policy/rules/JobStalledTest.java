package dev.ordeal.agent.policy.rules;

import static dev.ordeal.agent.policy.Decisions.decides;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.MemoryUpdate;
import dev.ordeal.agent.policy.PeersToAsk;
import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.AgentMemory;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.Stall;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.SynchronousMode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** With the default settings: {@code ttl} 30 s, {@code primary_start_timeout} 300 s. */
class JobStalledTest {
  private static final Action ABORT = new Action.AbortPromotion();
  private static final Action INTERRUPT = new Action.InterruptJob();

  private static Stall stall(Job.Kind kind, int seconds, boolean script, int failedPromotions) {
    return new Stall(kind, Seen.NOW.minus(Duration.ofSeconds(seconds)), script, failedPromotions);
  }

  private static Seen stalled(Job.Kind kind, int seconds) {
    return Seen.leader().job(kind).stalled(stall(kind, seconds, false, 0));
  }

  private static Seen promoting(int seconds) {
    return stalled(Job.Kind.PROMOTE, seconds).replicaServer().standbySignal();
  }

  private static Seen besideReplica(Seen seen) {
    return seen.answers("node2", false, 1000);
  }

  @Test
  void a_promotion_is_aborted_after_a_time_to_live_without_progress() {
    decides(besideReplica(promoting(29)), "job-under-way");
    decides(besideReplica(promoting(30)), "job-stalled", ABORT);
  }

  @Test
  void the_other_members_are_asked_only_then() {
    assertThat(PeersToAsk.addresses(promoting(29).now())).isEmpty();
    assertThat(PeersToAsk.addresses(promoting(30).now())).containsOnlyKeys("node2", "node3");
  }

  @Test
  void it_goes_on_if_no_other_node_can_lead() {
    decides(promoting(30).silent("node2").answersWithoutPosition("node3"), "job-stalled");
  }

  @Test
  void in_quorum_mode_it_goes_on_if_the_other_voter_lacks_commits() {
    AgentMemory before =
        MemoryUpdate.after(
            Seen.replica()
                .mode(SynchronousMode.QUORUM, false, 1)
                .sync("node2", Set.of("node1", "node3"), 1)
                .now());
    Seen seen =
        promoting(30)
            .mode(SynchronousMode.QUORUM, false, 1)
            .sync("node1", Set.of(), 0)
            .remembers(before);
    decides(seen.answers("node3", false, 900), "job-stalled");
    decides(seen.answers("node3", false, 1000), "job-stalled", ABORT);
  }

  @Test
  void attempts_that_keep_failing_have_the_same_deadline() {
    Seen between = Seen.leader().replicaServer().stalled(stall(Job.Kind.PROMOTE, 30, false, 0));
    decides(between, "promotion", new Action.Promote());
    decides(besideReplica(between), "job-stalled", ABORT);
  }

  @Test
  void a_promotion_that_has_just_finished_is_not_aborted() {
    decides(besideReplica(promoting(30).primary()), "job-under-way");
  }

  @Test
  void the_deadline_doubles_with_each_failed_promotion() {
    Seen seen = besideReplica(promoting(0));
    decides(seen.stalled(stall(Job.Kind.PROMOTE, 119, false, 2)), "job-under-way");
    decides(seen.stalled(stall(Job.Kind.PROMOTE, 120, false, 2)), "job-stalled", ABORT);
  }

  @Test
  void pre_promote_may_take_primary_start_timeout() {
    Seen seen = besideReplica(promoting(0));
    decides(seen.stalled(stall(Job.Kind.PROMOTE, 299, true, 0)), "job-under-way");
    decides(seen.stalled(stall(Job.Kind.PROMOTE, 300, true, 0)), "job-stalled", ABORT);
  }

  @Test
  void with_synchronous_replication_only_a_node_of_the_earlier_key_sync_counts() {
    AgentMemory before =
        MemoryUpdate.after(
            Seen.replica()
                .mode(SynchronousMode.ON, false, 1)
                .sync("node2", Set.of("node1"), 0)
                .now());
    Seen seen =
        promoting(30)
            .mode(SynchronousMode.ON, false, 1)
            .sync("node1", Set.of(), 0)
            .remembers(before);
    decides(seen.answers("node3", false, 1000), "job-stalled");
    decides(seen.answers("node2", false, 1000), "job-stalled", ABORT);
  }

  @Test
  void a_switchover_whose_checkpoint_hangs_is_canceled() {
    decides(stalled(Job.Kind.HAND_OVER, 29), "job-under-way");
    decides(
        stalled(Job.Kind.HAND_OVER, 30).failoverRequest(Optional.of("node1"), Optional.empty()),
        "job-stalled",
        new Action.ClearFailover(11),
        INTERRUPT);
  }

  @Test
  void that_does_not_delay_the_demotion_of_a_primary_without_a_lease() {
    decides(
        stalled(Job.Kind.HAND_OVER, 30).leaseRunOut(),
        "lease-ran-out",
        new Action.Demote(StopMode.FAST, true));
  }

  @Test
  void a_stop_that_hangs_is_interrupted() {
    decides(stalled(Job.Kind.DEMOTE, 29).server(ServerState.STOPPING), "job-under-way");
    decides(stalled(Job.Kind.DEMOTE, 30).server(ServerState.STOPPING), "job-stalled", INTERRUPT);
    decides(stalled(Job.Kind.RESTART, 30).server(ServerState.STOPPING), "job-stalled", INTERRUPT);
  }

  @Test
  void the_stop_of_a_restarting_primary_is_interrupted_when_the_key_is_gone() {
    Seen stopping = Seen.leader().job(Job.Kind.RESTART).server(ServerState.STOPPING);
    decides(stopping, "job-under-way");
    decides(stopping.noLeader(), "job-stalled", INTERRUPT);
    decides(stopping.standbySignal(), "job-under-way");
  }

  /** The job hangs in a file operation, before there is a server whose health could be checked. */
  @Test
  void a_primary_that_is_not_launched_for_a_time_to_live_yields_to_a_healthy_node() {
    for (Job.Kind kind : List.of(Job.Kind.START, Job.Kind.RESTART)) {
      Seen hanging = stalled(kind, 30).server(ServerState.CRASHED);
      assertThat(PeersToAsk.addresses(hanging.now())).containsOnlyKeys("node2", "node3");
      decides(besideReplica(hanging), "job-stalled", new Action.Demote(StopMode.IMMEDIATE, true));
      decides(besideReplica(stalled(kind, 29).server(ServerState.CRASHED)), "job-under-way");
      decides(
          besideReplica(stalled(kind, 30).server(ServerState.CRASHED).peersImpaired()),
          "job-under-way");
    }
  }

  @Test
  void a_start_is_left_to_primary_start_timeout() {
    decides(
        besideReplica(stalled(Job.Kind.RESTART, 30).server(ServerState.STARTING)), "job-under-way");
  }

  @Test
  void which_does_not_count_the_stop_before_it() {
    Seen restarting = Seen.leader().job(Job.Kind.RESTART);
    assertThat(
            MemoryUpdate.after(restarting.server(ServerState.STOPPING).now()).server().startedAt())
        .isEmpty();
    assertThat(
            MemoryUpdate.after(restarting.server(ServerState.STARTING).now()).server().startedAt())
        .isPresent();
  }

  @Test
  void a_leader_that_takes_too_long_to_rewind_releases_the_key() {
    decides(
        besideReplica(stalled(Job.Kind.REJOIN, 299).server(ServerState.STOPPED)), "job-under-way");
    decides(
        besideReplica(stalled(Job.Kind.REJOIN, 300).server(ServerState.STOPPED)),
        "job-stalled",
        new Action.ReleaseLeaderKey());
  }
}
