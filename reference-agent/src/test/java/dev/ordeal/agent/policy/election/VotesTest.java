package dev.ordeal.agent.policy.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.ClusterRecord;
import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.SynchronousMode;
import dev.ordeal.names.Lsn;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** node1 needs the vote of node3, which may have restarted with WAL that it has not replayed. */
class VotesTest {
  private static Seen election(boolean unreplayedWal) {
    return Seen.replica()
        .noLeader()
        .mode(SynchronousMode.QUORUM, false, 1)
        .sync("node2", Set.of("node1", "node3"), 1)
        .peersHaveUnreplayedWal(unreplayedWal)
        .answers("node3", false, 1000);
  }

  private static boolean stands(Seen seen) {
    return seen.decision().actions().contains(new Action.TakeLeaderKey());
  }

  @Test
  void a_reference_agent_votes_if_it_knows_the_end_of_its_wal() {
    Seen seen = election(false).referenceAgent("node3");
    assertThat(stands(seen)).as("an earlier release after a restart").isFalse();
    assertThat(stands(seen.published("node3", Map.of("agent", "reference", "receive_lsn", 1000))))
        .isTrue();
    assertThat(stands(seen.answersWithoutPosition("node3"))).isFalse();
  }

  @Test
  void patroni_does_not_vote_without_a_received_position() {
    Seen restarted = election(false).published("node3", Map.of("replay_lsn", 1000));
    assertThat(restarted.decision().reason())
        .isEqualTo("not allowed to promote: not enough votes for the quorum: 0 of 1");
    assertThat(
            stands(restarted.published("node3", Map.of("replay_lsn", 1000, "receive_lsn", 1000))))
        .isTrue();
  }

  @Test
  void a_manual_failover_needs_no_votes_but_a_switchover_does() {
    Seen seen = election(false).published("node3", Map.of("replay_lsn", 1000));
    assertThat(stands(seen.failoverRequest(Optional.of("node2"), Optional.of("node1")))).isFalse();
    assertThat(stands(seen.failoverRequest(Optional.empty(), Optional.of("node1")))).isTrue();
    assertThat(stands(seen.answers("node3", false, 2000))).isTrue();
    assertThat(stands(seen.silent("node3"))).isTrue();
  }

  @Test
  void a_member_key_from_before_the_restart_confirms_no_other_position() {
    Seen seen =
        election(false)
            .published("node3", Map.of("replay_lsn", 900, "receive_lsn", 1000))
            .answers("node3", false, 900);
    assertThat(stands(seen)).isFalse();
  }

  @Test
  void patroni_before_4_1_does_not_vote_with_a_position_that_may_be_only_the_replayed_one() {
    assertThat(stands(election(false))).isFalse();
  }

  @Test
  void without_a_member_key_only_a_received_position_beyond_the_replayed_one_votes() {
    assertThat(stands(election(false).without("node3"))).isFalse();
    assertThat(stands(election(true).without("node3"))).isTrue();
  }

  @Test
  void a_node_that_does_not_know_the_end_of_its_wal_never_stands() {
    Seen neverPublished = Seen.replica().noLeader().neverLed();
    assertThat(stands(neverPublished)).isTrue();
    assertThat(stands(neverPublished.positionUnknown())).isFalse();
    Seen requested =
        Seen.replica().noLeader().failoverRequest(Optional.empty(), Optional.of("node1"));
    assertThat(stands(requested)).isTrue();
    assertThat(stands(requested.positionUnknown())).isFalse();
  }

  @Test
  void no_node_waits_for_a_requested_candidate_without_a_position() {
    assertThat(
            stands(
                Seen.replica()
                    .noLeader()
                    .neverLed()
                    .failoverRequest(Optional.empty(), Optional.of("node3"))
                    .answersWithoutPosition("node3")))
        .isTrue();
  }

  @Test
  void a_timeline_that_a_leader_has_begun_counts_after_a_later_one_was_claimed() {
    Seen manual = onTimeline2(false).claimed(3, 20);
    assertThat(Votes.objection(manual.now())).as("no leader has claimed timeline 2").isPresent();

    assertThat(Votes.objection(afterBothClaims(onTimeline2(false)).now())).isEmpty();
    assertThat(Votes.objection(afterBothClaims(onTimeline2(true)).now()))
        .as("the voter may have WAL of timeline 3")
        .isPresent();
  }

  private static Seen onTimeline2(boolean unreplayedWal) {
    return election(unreplayedWal)
        .published("node3", Map.of("replay_lsn", 1000, "receive_lsn", 1000))
        .timeline(2)
        .ancestors(endOfTimeline1(1000))
        .at(2000);
  }

  private static HistoryLine endOfTimeline1(long at) {
    return new HistoryLine(1, new Lsn(at), "", Optional.empty(), Optional.empty());
  }

  @Test
  void
      a_claimed_timeline_that_begins_before_the_voters_wal_ends_counts_only_if_a_leader_began_it() {
    Seen seen = onTimeline2(false).ancestors(endOfTimeline1(900)).claimed(2, 10);
    assertThat(Votes.objection(seen.now())).isPresent();
    assertThat(Votes.objection(seen.history(endOfTimeline1(1000)).now()))
        .as("the leader began another one with this number")
        .isPresent();
    assertThat(Votes.objection(seen.history(endOfTimeline1(900)).now())).isEmpty();
  }

  @Test
  void a_primary_on_a_timeline_that_another_node_has_claimed_does_not_take_the_key() {
    Seen seen =
        Seen.replica()
            .primary()
            .noLeader()
            .mode(SynchronousMode.QUORUM, false, 1)
            .sync("node2", Set.of("node1", "node3"), 1)
            .timeline(2)
            .claimed(2, 10);
    assertThat(seen.decision().reason()).contains("promoted manually");
  }

  private static Seen afterBothClaims(Seen seen) {
    return seen.record(ClusterRecord.after(seen.claimed(2, 10).now())).claimed(3, 20);
  }
}
