package dev.ordeal.agent.policy.election;

import static dev.ordeal.agent.policy.Decisions.decides;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.Settings;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.StoreCapability;
import dev.ordeal.agent.policy.model.SynchronousMode;
import dev.ordeal.agent.policy.model.Tags;
import dev.ordeal.agent.policy.rules.HandoverInProgress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** How requests for another leader are handled. */
class SwitchoversTest {
  private static final Action TO_NODE3 = new Action.HandOver(List.of("node3"));

  @Test
  void a_switchover_hands_over_to_a_fit_member() {
    decides(
        switchover().standby("node3", "async", 1000),
        "handing-over",
        new Action.HandOver(List.of("node3")));
  }

  private static Seen switchover() {
    return Seen.leader()
        .failoverRequest(Optional.of("node1"), Optional.of("node3"))
        .answers("node2", false, 1000)
        .answers("node3", false, 1000);
  }

  /** Right after a restart of the leader the candidate may not be connected yet. */
  @Test
  void it_waits_until_the_candidate_streams() {
    assertThat(switchover().decision().rule()).isEqualTo("leading");
    assertThat(switchover().standby("node2", "async", 1000).decision().rule()).isEqualTo("leading");
  }

  @Test
  void a_failover_needs_neither_a_voter_nor_a_transfer_of_the_key() {
    for (Seen seen :
        List.of(
            onlyVoter(),
            onlyVoter().storeWithout(StoreCapability.HANDOVER),
            onlyVoter().settings(Settings.paused(SynchronousMode.QUORUM)))) {
      assertThat(seen.decision().actions()).contains(TO_NODE3);
    }
  }

  @Test
  void a_candidate_under_patroni_needs_no_transfer() {
    Seen seen = onlyVoter().published("node3", Map.of()).standby("node3", "async", 1000);
    assertThat(seen.decision().actions()).contains(TO_NODE3);
  }

  private static Seen onlyVoter() {
    return Seen.leader()
        .mode(SynchronousMode.QUORUM, false, 1)
        .sync("node1", Set.of(), 0)
        .failoverRequest(Optional.empty(), Optional.of("node3"))
        .answers("node3", false, 1000, Tags.NONE)
        .referenceAgent("node3")
        .anotherLease("node3");
  }

  private static void assertWaitsFor(Seen seen, String what) {
    assertThat(seen.decision().actions()).doesNotContain(TO_NODE3);
    assertThat(HandoverInProgress.awaited(seen.now())).contains(what);
  }

  @Test
  void a_cascading_replica_does_not_have_to_stream_from_the_leader() {
    Seen cascading =
        switchover().answers("node3", false, 1000, new Tags(Map.of("replicatefrom", "node2")));
    decides(cascading, "handing-over", new Action.HandOver(List.of("node3")));
  }

  @Test
  void a_switchover_without_a_fit_member_is_cleared() {
    decides(
        Seen.leader().failoverRequest(Optional.of("node1"), Optional.of("node3")).silent("node3"),
        "handing-over",
        new Action.ClearFailover(11));
  }

  @Test
  void a_scheduled_switchover_waits_and_a_stale_one_is_cleared() {
    assertThat(
            Seen.leader()
                .scheduledSwitchover(Instant.parse("2026-11-25T00:00:10Z"))
                .decision()
                .rule())
        .isEqualTo("leading");
    decides(
        Seen.leader().scheduledSwitchover(Instant.parse("2026-11-24T23:59:00Z")),
        "handing-over",
        new Action.ClearFailover(11));
  }

  @Test
  void the_candidate_of_a_switchover_goes_first() {
    Seen other =
        Seen.replica()
            .noLeader()
            .failoverRequest(Optional.of("node2"), Optional.of("node3"))
            .answers("node3", false, 1000);
    decides(other, "leader-race");
    Seen candidate =
        Seen.replica().noLeader().failoverRequest(Optional.of("node2"), Optional.of("node1"));
    decides(candidate.answers("node3", false, 2000), "leader-race");
    decides(
        candidate.answers("node3", false, 1000, new Tags(Map.of("failover_priority", 2))),
        "leader-race",
        new Action.TakeLeaderKey(),
        new Action.Promote(),
        new Action.ClearFailover(11));
  }
}
