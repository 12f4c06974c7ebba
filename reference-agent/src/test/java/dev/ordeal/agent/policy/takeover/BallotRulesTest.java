package dev.ordeal.agent.policy.takeover;

import static dev.ordeal.agent.policy.takeover.SeenBallot.ago;
import static dev.ordeal.agent.policy.takeover.SeenBallot.disconnected;
import static dev.ordeal.agent.policy.takeover.SeenBallot.quorum;
import static dev.ordeal.agent.policy.takeover.SeenBallot.voter;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.Settings;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.BallotMemory;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.StoreCapability;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.TakeoverDelay;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.policy.replication.ReplicationSources;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class BallotRulesTest {
  private static final Action TAKE_OVER =
      new Action.TakeOver(SyncState.of("node1", List.of(), 0, 3));

  private static SeenBallot of(Seen seen) {
    return new SeenBallot(seen);
  }

  private static SeenBallot votable(Seen seen) {
    return of(seen).silentFor(400).openFor(200);
  }

  private static Seen leader() {
    return quorum(Seen.leader())
        .sync("node1", Set.of("node2", "node3"), 1)
        .names("ANY 1 (node2,node3)", 10);
  }

  @Test
  void a_voter_opens_a_ballot_after_half_of_the_timeout() {
    assertThat(of(voter()).silentFor(199).actions()).isEmpty();
    assertThat(Suspicion.nextCycle(of(voter()).silentFor(199).now())).contains(ago(-1));
    assertThat(of(voter()).silentFor(200).actions()).containsExactly(new Action.OpenBallot());
  }

  @Test
  void upkeep_is_postponed_only_at_the_start_of_a_suspicion() {
    assertThat(Suspicion.isUrgent(of(voter()).now())).isFalse();
    assertThat(Suspicion.isUrgent(of(voter()).silentFor(2399).now())).isTrue();
    assertThat(Suspicion.isUrgent(of(voter().wants(true, false, false)).silentFor(300).now()))
        .isFalse();
    assertThat(Suspicion.isUrgent(of(voter()).silentFor(2400).openFor(2000).now())).isFalse();
  }

  @Test
  void the_next_ballot_waits_for_a_second() {
    Function<Long, SeenBallot> closed =
        millis ->
            of(voter())
                .silentFor(5000)
                .remembering(
                    new BallotMemory(Optional.empty(), Optional.of(ago(millis)), Optional.empty()));
    assertThat(closed.apply(999L).actions()).isEmpty();
    assertThat(closed.apply(1000L).actions()).containsExactly(new Action.OpenBallot());
  }

  @Test
  void a_vote_needs_both_the_silence_and_a_ballot_that_was_not_closed() {
    assertThat(of(voter()).silentFor(399).openFor(5000).actions()).isEmpty();
    assertThat(of(voter()).silentFor(5000).openFor(199).actions()).isEmpty();
    assertThat(votable(voter()).actions()).containsExactly(new Action.Vote(1));
  }

  @Test
  void the_time_to_close_a_ballot_counts_from_its_report_unless_the_store_was_slow() {
    // The next cycle precedes the vote by 35 ms.
    assertThat(Suspicion.nextCycle(of(voter()).silentFor(5000).reported(60).now()))
        .contains(ago(-140 + 35));
    assertThat(Suspicion.nextCycle(of(voter()).silentFor(5000).reported(3000).now()))
        .contains(ago(-100 + 35));
  }

  @Test
  void after_a_cycle_shortly_before_the_vote_the_next_is_due_for_the_vote() {
    assertThat(Suspicion.nextCycle(of(voter()).silentFor(5000).openFor(160).reported(160).now()))
        .contains(ago(-40));
  }

  @Test
  void a_new_ballot_does_not_inherit_the_time_of_one_that_was_closed_between_two_reads() {
    assertThat(of(voter()).silentFor(5000).openFor(5000).reported(199).actions()).isEmpty();
  }

  @Test
  void only_a_synchronous_standby_votes_and_not_against_a_leader_in_failsafe_mode() {
    assertThat(votable(voter().sync("node2", Set.of("node3"), 0)).actions()).isEmpty();
    assertThat(votable(voter().toldByFailsafe("node2")).actions()).isEmpty();
  }

  @Test
  void a_standby_that_waits_for_its_restart_or_reinitialization_still_votes() {
    assertThat(votable(voter().wants(true, false, false)).actions())
        .containsExactly(new Action.Vote(1));
    assertThat(votable(voter().wants(false, true, false)).actions())
        .containsExactly(new Action.Vote(1));
  }

  @Test
  void a_standby_that_cannot_lead_votes_without_a_priority() {
    assertThat(votable(voter().tagged(Map.of("nofailover", true))).actions())
        .containsExactly(new Action.Vote(0));
    assertThat(votable(voter().diskFull()).actions()).containsExactly(new Action.Vote(0));
  }

  @Test
  void the_voter_with_the_most_wal_takes_over_once_it_has_more_votes_than_the_quorum() {
    assertThat(votable(disconnected()).vote("node1", 1, 1000, 1).actions()).isEmpty();
    assertThat(votable(disconnected()).vote("node1", 1, 1000, 1).vote("node3", 1, 999, 5).actions())
        .containsExactly(
            TAKE_OVER, new Action.SetSynchronousNames("ANY 1 (node3)"), new Action.Promote());
    assertThat(
            votable(disconnected()).vote("node1", 1, 1000, 1).vote("node3", 1, 1001, 0).actions())
        .isEmpty();
  }

  @Test
  void votes_of_other_members_or_timelines_do_not_count() {
    assertThat(votable(disconnected()).vote("node1", 1, 1000, 1).vote("node4", 1, 1, 1).actions())
        .isEmpty();
    assertThat(votable(disconnected()).vote("node1", 1, 1000, 1).vote("node3", 2, 1, 1).actions())
        .isEmpty();
  }

  @Test
  void a_tie_goes_to_the_higher_priority_unless_that_voter_does_nothing() {
    assertThat(
            of(disconnected())
                .silentFor(2000)
                .openFor(1200)
                .vote("node1", 1, 1000, 1)
                .vote("node3", 1, 1000, 2)
                .actions())
        .isEmpty();
    assertThat(
            of(disconnected())
                .silentFor(2000)
                .openFor(1201)
                .vote("node1", 1, 1000, 1)
                .vote("node3", 1, 1000, 2)
                .actions())
        .startsWith(TAKE_OVER);
  }

  @Test
  void a_voter_that_no_longer_has_the_wal_of_its_vote_does_not_take_over() {
    assertThat(
            votable(disconnected().at(999))
                .vote("node1", 1, 1000, 1)
                .vote("node3", 1, 900, 1)
                .actions())
        .isEmpty();
  }

  @Test
  void no_server_gets_an_upstream_while_a_ballot_is_open() {
    assertThat(of(voter().ledBy("node3")).actions())
        .hasSize(1)
        .first()
        .isNotEqualTo(new Action.Follow(Optional.empty()));
    assertThat(of(voter().ledBy("node3")).openFor(0).actions()).isEmpty();
    assertThat(of(voter().ledBy("node3").server(ServerState.STOPPED)).openFor(0).actions())
        .containsExactly(new Action.Rejoin(Optional.empty()));
  }

  @Test
  void a_cascading_standby_leaves_a_source_that_was_replaced_as_the_primary() {
    Observation seen =
        of(voter().tagged(Map.of("replicatefrom", "node2")).ledBy("node3"))
            .member("node2", MemberRole.PRIMARY, Map.of())
            .now();
    assertThat(ReplicationSources.upstream(seen).map(Upstream::name)).contains("node3");
  }

  @Test
  void the_leader_closes_a_ballot_even_while_its_server_is_down() {
    assertThat(of(leader()).closes()).isFalse();
    assertThat(of(leader()).openFor(0).closes()).isTrue();
    assertThat(of(leader().server(ServerState.CRASHED)).openFor(0).closes()).isTrue();
  }

  @Test
  void a_standby_closes_a_ballot_only_for_an_answer_to_a_later_probe() {
    assertThat(of(voter()).openFor(100).answered(101).closes()).isFalse();
    assertThat(of(voter()).openFor(100).answered(99).closes()).isTrue();
  }

  @Test
  void any_member_closes_a_ballot_that_cannot_be_won() {
    assertThat(of(Seen.replica()).openFor(0).closes()).isTrue();
    assertThat(of(voter().noLeader()).openFor(0).closes()).isTrue();
  }

  @Test
  void the_leader_waits_a_second_for_standbys_that_have_voted() {
    Function<Long, SeenBallot> voted =
        millis ->
            of(leader())
                .remembering(
                    new BallotMemory(Optional.empty(), Optional.empty(), Optional.of(ago(millis))));
    assertThat(voted.apply(999L).actions()).noneMatch(Action.WriteSync.class::isInstance);
    assertThat(voted.apply(1000L).actions()).anyMatch(Action.WriteSync.class::isInstance);
  }

  @Test
  void a_replaced_primary_takes_a_free_key_only_if_its_successor_has_given_up() {
    assertThat(of(leader().noLeader().claimed(2, 8).sync("node2", Set.of(), 0)).actions())
        .containsExactly(new Action.Demote(StopMode.IMMEDIATE, false));
    assertThat(of(leader().noLeader().claimed(2, 8)).actions())
        .containsExactly(new Action.TakeLeaderKey());
  }

  @Test
  void a_primary_without_the_key_keeps_its_configuration_even_if_the_setting_is_off_by_now() {
    DynamicSettings applied = leader().now().settings();
    assertThat(FastFailover.keepsConfiguration(Seen.leader().ledBy("node2").now(), applied))
        .isTrue();
    assertThat(FastFailover.keepsConfiguration(Seen.leader().now(), applied)).isFalse();
    assertThat(FastFailover.keepsConfiguration(leader().storeUnreachable().now(), applied))
        .isTrue();
    assertThat(
            FastFailover.keepsConfiguration(
                leader().storeUnreachable().now(), DynamicSettings.DEFAULTS))
        .isFalse();
    assertThat(
            FastFailover.keepsConfiguration(
                Seen.leader().ledBy("node2").now(), DynamicSettings.DEFAULTS))
        .isFalse();
  }

  @Test
  void a_leader_is_refused_in_failsafe_mode_after_a_vote_or_a_takeover() {
    Predicate<SeenBallot> refuses =
        seen -> FastFailover.hasDeposed(seen.now().store(), seen.now().server(), "node1", "node2");
    assertThat(refuses.test(of(voter()).openFor(0))).isFalse();
    assertThat(refuses.test(of(voter().noLeader()))).isFalse();
    assertThat(refuses.test(of(voter()).openFor(0).vote("node1", 1, 1, 1))).isTrue();
    assertThat(refuses.test(of(disconnected().noLeader().claimed(2, 8)))).isTrue();
    assertThat(refuses.test(of(voter().noLeader().claimed(2, 8)))).isFalse();
  }

  @Test
  void a_release_after_a_failed_promotion_ends_the_delay_only_if_the_old_primary_has_stopped() {
    var seen = of(voter().noLeader().released().sync("node3", Set.of("node1", "node2"), 1));
    assertThat(TakeoverDelay.objection(seen.member("node3", MemberRole.DEMOTED, Map.of()).now()))
        .isEmpty();
    assertThat(TakeoverDelay.objection(seen.member("node3", MemberRole.PRIMARY, Map.of()).now()))
        .isPresent();
  }

  @Test
  void a_ballot_is_not_won_by_a_standby_that_has_connected_again_or_gets_answers() {
    assertThat(votable(voter()).vote("node3", 1, 1, 1).vote("node1", 1, 1000, 1).actions())
        .isEmpty();
    assertThat(
            of(disconnected())
                .openFor(0)
                .answered(5)
                .vote("node3", 1, 1, 1)
                .vote("node1", 1, 1000, 1)
                .actions())
        .isEmpty();
  }

  @Test
  void each_obstacle_is_named() {
    Function<SeenBallot, String> obstacle =
        seen -> FastFailover.obstacle(seen.now()).orElse("none");
    assertThat(obstacle.apply(of(voter()))).isEqualTo("none");
    assertThat(obstacle.apply(of(voter().storeWithout(StoreCapability.LEASE_LEFT))))
        .isEqualTo("this DCS does not support it");
    assertThat(obstacle.apply(of(voter().storeWithout(StoreCapability.HANDOVER))))
        .isEqualTo("this DCS does not support it");
    assertThat(obstacle.apply(of(voter().settings(Settings.fastFailover(Settings.paused())))))
        .isEqualTo("the cluster is in maintenance mode");
    assertThat(
            obstacle.apply(of(voter().settings(Settings.fastFailover(DynamicSettings.DEFAULTS)))))
        .isEqualTo("synchronous_mode is off");
    assertThat(
            obstacle.apply(
                of(voter().settings(Settings.fastFailover(Settings.replacing(-1, "local"))))))
        .isEqualTo("synchronous_commit is local");
    assertThat(obstacle.apply(of(voter()).member("node3", MemberRole.REPLICA, Map.of())))
        .isEqualTo("node3 runs Patroni");
    assertThat(
            obstacle.apply(
                of(voter()).member("node3", MemberRole.REPLICA, Map.of("agent", "ordeal"))))
        .isEqualTo("node3 does not take part");
    assertThat(obstacle.apply(of(voter().without("node3"))))
        .isEqualTo("too few synchronous standbys: 1 of 2");
    assertThat(obstacle.apply(of(voter()).noFailover("node1"))).isEqualTo("none");
    assertThat(obstacle.apply(of(voter()).noFailover("node1").noFailover("node3")))
        .isEqualTo("no synchronous standby may be promoted");
    DynamicSettings shortLease = Settings.quorum(Duration.ofMillis(400), Map.of());
    assertThat(obstacle.apply(of(voter().settings(Settings.fastFailover(shortLease)))))
        .isEqualTo("fast_failover_timeout is not shorter than ttl");
  }

  @Test
  void each_voter_needs_a_second_wal_sender_while_the_setting_is_on() {
    Function<String, DynamicSettings> senders =
        limit -> Settings.quorum(Duration.ofSeconds(30), Map.of("max_wal_senders", limit));
    Function<DynamicSettings, Optional<String>> shortage =
        settings -> FastFailover.senderShortage(of(voter().settings(settings)).now());
    assertThat(shortage.apply(Settings.fastFailover(senders.apply("3"))).orElseThrow())
        .contains("max_wal_senders is 3", "need 4");
    assertThat(shortage.apply(Settings.fastFailover(senders.apply("4")))).isEmpty();
    assertThat(shortage.apply(senders.apply("3"))).isEmpty();
  }

  @Test
  void a_primary_is_in_contact_while_too_few_voters_are_silent_to_win() {
    StandbyContacts contacts =
        StandbyContacts.startingAt(ago(900))
            .after(Map.of("a", "1", "b", "1", "other", "1"), ago(500))
            .after(Map.of("a", "2", "b", "1", "other", "2"), ago(100));
    Set<String> voters = Set.of("A", "b", "c");
    assertThat(contacts.withEnough(SyncState.of("me", voters, 2, 1))).isEqualTo(ago(100));
    assertThat(contacts.withEnough(SyncState.of("me", voters, 1, 1))).isEqualTo(ago(500));
    assertThat(contacts.withEnough(SyncState.of("me", voters, 0, 1))).isEqualTo(ago(900));
  }
}
