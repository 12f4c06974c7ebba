package dev.ordeal.agent.policy.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.MemoryUpdate;
import dev.ordeal.agent.policy.Seen;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** node2 leads with a lease of 30 s, until node1 finds the leader key free. */
final class TakeoverDelayTest {
  private static final Moment NOW = Seen.NOW;
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration TIME_TO_LIVE = DynamicSettings.DEFAULTS.timing().timeToLive();

  /** The memory of an observation {@code ago}, when node2 led and its lease had {@code left}. */
  private static AgentMemory whenLed(Duration ago, Duration left) {
    return MemoryUpdate.after(Seen.replica().later(ago.negated()).leaseLeft(left).now());
  }

  /** node2's lease has ended, and both its keys are gone. */
  private static Seen leaseEnded(AgentMemory before) {
    return keyGone(before).without("node2");
  }

  /** node2's leader key is gone; its member key still exists. */
  private static Seen keyGone(AgentMemory before) {
    return Seen.replica()
        .remembers(before)
        .noLeader()
        .silent("node2")
        .answers("node3", false, 1000);
  }

  private static void takesTheKey(Seen seen) {
    Decision decision = seen.decision();
    assertThat(decision.actions()).as(decision.reason()).contains(new Action.TakeLeaderKey());
  }

  private static void waits(Seen seen, String leader) {
    Decision decision = seen.decision();
    assertThat(decision.actions().isEmpty()).as(decision.reason()).isTrue();
    assertThat(decision.reason())
        .matches(
            "delaying the leader race: "
                + leader
                + " lost the leader key but may accept writes for another [0-9.]+ s");
  }

  @Test
  void after_an_early_end_of_the_lease_a_replica_waits_for_a_time_to_live() {
    AgentMemory before = whenLed(SECOND, Duration.ofSeconds(20));
    waits(leaseEnded(before), "node2");
    Duration almost = TIME_TO_LIVE.minusMillis(1);
    AgentMemory early = whenLed(TIME_TO_LIVE.plus(SECOND), Duration.ofSeconds(20));
    AgentMemory gone = MemoryUpdate.after(leaseEnded(early).later(TIME_TO_LIVE.negated()).now());
    takesTheKey(leaseEnded(gone));
    AgentMemory later = MemoryUpdate.after(leaseEnded(early).later(almost.negated()).now());
    waits(leaseEnded(later), "node2");
  }

  /** Until then the former leader may commit with the confirmation of a voter. */
  @Test
  void votes_count_only_if_they_were_requested_after_the_delay() {
    Duration sinceVacancy = TIME_TO_LIVE.plus(SECOND);
    AgentMemory early = whenLed(sinceVacancy.plus(SECOND), Duration.ofSeconds(20));
    AgentMemory gone = MemoryUpdate.after(leaseEnded(early).later(sinceVacancy.negated()).now());
    Seen seen =
        leaseEnded(gone)
            .mode(SynchronousMode.QUORUM, false, 1)
            .sync("node2", Set.of("node1", "node3"), 1)
            .peersHaveUnreplayedWal(true);

    takesTheKey(seen.askedAgo(SECOND));
    Decision tooEarly = seen.askedAgo(SECOND.plusMillis(1)).decision();
    assertThat(tooEarly.actions()).isEmpty();
    assertThat(tooEarly.reason()).contains("the votes were requested while");
    takesTheKey(leaseEnded(gone).askedAgo(SECOND.plusMillis(1)));

    // At a quorum of 0 only a candidate that is no voter needs a vote.
    takesTheKey(seen.sync("node2", Set.of("node1"), 0));
    assertThat(seen.sync("node2", Set.of("node3"), 0).decision().reason())
        .contains("the votes were requested while");
    takesTheKey(seen.askedAgo(SECOND));
  }

  @Test
  void the_delay_begins_again_if_the_former_leader_has_taken_the_key_back_unseen() {
    AgentMemory early = whenLed(TIME_TO_LIVE.plus(SECOND), Duration.ofSeconds(20));
    AgentMemory gone = MemoryUpdate.after(leaseEnded(early).later(TIME_TO_LIVE.negated()).now());
    takesTheKey(leaseEnded(gone));
    waits(leaseEnded(gone).acquired(12), "node2");
    waits(leaseEnded(whenLed(SECOND, Duration.ZERO)).acquired(12), "node2");
  }

  @Test
  void a_release_counts_only_if_it_is_later_than_the_last_acquisition() {
    Seen seen = keyGone(whenLed(SECOND, Duration.ofSeconds(20))).released().released();
    long released = seen.now().store().released();
    takesTheKey(seen.acquired(released - 1));
    waits(seen.acquired(released + 1), "node2");
  }

  @Test
  void it_waits_even_if_the_former_leader_answers_or_has_a_member_key_again() {
    AgentMemory gone =
        MemoryUpdate.after(leaseEnded(whenLed(SECOND, Duration.ofSeconds(20))).now());
    waits(keyGone(gone), "node2");
    waits(keyGone(gone).answers("node2", false, 1000), "node2");
  }

  /** The store answers in whole seconds: the lease may have had up to one second more. */
  @Test
  void after_a_lease_that_expired_on_time_it_waits_for_one_second_at_most() {
    takesTheKey(leaseEnded(whenLed(Duration.ofSeconds(3), Duration.ofSeconds(2))));
    takesTheKey(leaseEnded(whenLed(SECOND, Duration.ZERO)));
    AgentMemory before = whenLed(Duration.ofMillis(2_900), Duration.ofSeconds(2));
    assertThat(TakeoverDelay.after(leaseEnded(before).now()).orElseThrow().until())
        .isEqualTo(NOW.plus(Duration.ofMillis(100)));
    waits(leaseEnded(before), "node2");
  }

  /** No renewal had been missed: the lease may have been renewed since, and ended early. */
  @Test
  void after_the_known_end_of_a_lease_renewed_on_time_it_waits_for_a_time_to_live() {
    Duration least = Duration.ofSeconds(20);
    assertThat(TakeoverDelay.after(leaseEnded(whenLed(least, least)).now()).orElseThrow().until())
        .isEqualTo(NOW.plus(TIME_TO_LIVE));
  }

  @Test
  void each_answer_narrows_down_the_end_of_a_lease_that_is_not_renewed() {
    AgentMemory first = whenLed(Duration.ofMillis(2_900), Duration.ofSeconds(2));
    Seen second = Seen.replica().remembers(first).later(Duration.ofMillis(-1_200));
    AgentMemory both = MemoryUpdate.after(second.leaseLeft(Duration.ZERO).now());
    RemainingLease known = both.lastLeader().leaseLeft().orElseThrow();
    assertThat(known.until()).isEqualTo(NOW.minus(Duration.ofMillis(900)));
    assertThat(known.atMost()).isEqualTo(NOW.minus(Duration.ofMillis(200)));
    takesTheKey(leaseEnded(both));
    AgentMemory renewed = MemoryUpdate.after(second.leaseLeft(Duration.ofSeconds(29)).now());
    assertThat(renewed.lastLeader().leaseLeft().orElseThrow().atMost())
        .isEqualTo(NOW.plus(Duration.ofMillis(28_800)));
  }

  /** etcd revokes an expired lease up to half a second late, and answers 0 until then. */
  @Test
  void an_answer_of_zero_after_the_known_end_is_no_renewal() {
    AgentMemory first = whenLed(Duration.ofMillis(1_300), Duration.ZERO);
    Seen second = Seen.replica().remembers(first).later(Duration.ofMillis(-400));
    AgentMemory two = MemoryUpdate.after(second.leaseLeft(Duration.ZERO).now());
    Seen third = Seen.replica().remembers(two).later(Duration.ofMillis(-200));
    takesTheKey(leaseEnded(MemoryUpdate.after(third.leaseLeft(Duration.ZERO).now())));
    waits(leaseEnded(MemoryUpdate.after(third.leaseLeft(SECOND).now())), "node2");
  }

  @Test
  void an_answer_of_zero_may_follow_a_renewal_if_the_last_question_is_a_second_old() {
    AgentMemory first = whenLed(Duration.ofMillis(1_300), Duration.ZERO);
    Seen second = Seen.replica().remembers(first).later(Duration.ofMillis(-200));
    waits(leaseEnded(MemoryUpdate.after(second.leaseLeft(Duration.ZERO).now())), "node2");
  }

  /** Renewals are more frequent than the store's precision of one second. */
  @Test
  void while_a_lease_is_renewed_on_time_only_the_last_answer_counts() {
    AgentMemory first = whenLed(Duration.ofSeconds(2), Duration.ofSeconds(25));
    Seen second = Seen.replica().remembers(first).later(SECOND.negated());
    AgentMemory both = MemoryUpdate.after(second.leaseLeft(Duration.ofSeconds(24)).now());
    RemainingLease known = both.lastLeader().leaseLeft().orElseThrow();
    assertThat(known.until()).isEqualTo(NOW.plus(Duration.ofSeconds(23)));
    assertThat(known.atMost()).isEqualTo(NOW.plus(Duration.ofSeconds(24)));
    AgentMemory later = MemoryUpdate.after(second.leaseLeft(Duration.ofMillis(24_500)).now());
    assertThat(later.lastLeader().leaseLeft().orElseThrow().atMost())
        .isEqualTo(NOW.plus(Duration.ofMillis(24_500)));
  }

  @Test
  void a_released_key_is_free_at_once() {
    takesTheKey(keyGone(whenLed(SECOND, Duration.ofSeconds(20))));
  }

  /**
   * Otherwise an operator has deleted the key: a stopped server may be restarted, and a replica may
   * be about to be promoted.
   */
  @Test
  void a_reference_agent_has_released_the_key_only_if_it_recorded_that() {
    AgentMemory before = whenLed(SECOND, Duration.ofSeconds(20));
    waits(keyGone(before).referenceAgent("node2"), "node2");
    waits(keyGone(before).referenceAgent("node2").answers("node2", false, 1000), "node2");
    takesTheKey(keyGone(before).referenceAgent("node2").released());
    takesTheKey(leaseEnded(before).released());
    waits(keyGone(before).referenceAgent("node2").released().claimed(2, 5), "node2");
  }

  /** All keys were deleted, and the leader's cycles are slow. */
  @Test
  void it_waits_longer_if_the_lease_is_still_renewed_without_the_key() {
    AgentMemory gone =
        MemoryUpdate.after(
            leaseEnded(whenLed(SECOND.multipliedBy(29), Duration.ofSeconds(25)))
                .later(SECOND.multipliedBy(-28))
                .now());
    Seen renewed = leaseEnded(gone).leaseLeft(Duration.ofSeconds(25));
    assertThat(TakeoverDelay.after(renewed.now()).orElseThrow().until())
        .isEqualTo(NOW.plus(TIME_TO_LIVE));
    Duration late = SECOND.multipliedBy(3);
    assertThat(TakeoverDelay.after(renewed.later(late).now()).orElseThrow().until())
        .as("in a cycle that was so long that the wait has passed")
        .isEqualTo(NOW.plus(late).plus(TIME_TO_LIVE));
    Seen stopping =
        leaseEnded(gone).leaseLeft(Duration.ofSeconds(25)).answersWithoutPosition("node2");
    assertThat(TakeoverDelay.after(stopping.now()).orElseThrow().until())
        .as("while its server is not known to be a replica")
        .isEqualTo(NOW.plus(TIME_TO_LIVE));
    Seen replica = leaseEnded(gone).leaseLeft(Duration.ofSeconds(25)).answers("node2", false, 1000);
    assertThat(TakeoverDelay.after(replica.now()).orElseThrow().until())
        .isEqualTo(NOW.plus(SECOND.multipliedBy(2)));
    assertThat(TakeoverDelay.after(leaseEnded(gone).now()).orElseThrow().until())
        .isEqualTo(NOW.plus(SECOND.multipliedBy(2)));
  }

  @Test
  void a_member_key_under_another_lease_does_not_prove_a_release() {
    waits(keyGone(whenLed(SECOND, Duration.ofSeconds(20))).anotherLease("node2"), "node2");
  }

  @Test
  void it_waits_if_the_last_query_of_the_lease_is_too_old() {
    AgentMemory queried = whenLed(Duration.ofSeconds(26), Duration.ofSeconds(20));
    AgentMemory notQueriedSince =
        MemoryUpdate.after(Seen.replica().remembers(queried).later(SECOND.negated()).now());
    waits(leaseEnded(notQueriedSince), "node2");
  }

  @Test
  void it_waits_for_a_released_key_if_its_last_read_is_too_old() {
    waits(keyGone(whenLed(Duration.ofSeconds(26), Duration.ofSeconds(20))), "node2");
  }

  @Test
  void it_waits_if_the_remaining_time_of_the_lease_is_unknown() {
    waits(leaseEnded(MemoryUpdate.after(Seen.replica().now())), "node2");
  }

  @Test
  void the_latest_reported_end_of_a_lease_counts() {
    AgentMemory more = whenLed(Duration.ofSeconds(2), Duration.ofSeconds(9));
    AgentMemory less =
        MemoryUpdate.after(
            Seen.replica().remembers(more).later(SECOND.negated()).leaseLeft(Duration.ZERO).now());
    waits(leaseEnded(less), "node2");
    AgentMemory other =
        MemoryUpdate.after(
            Seen.replica().remembers(more).later(SECOND.negated()).ledBy("node3").now());
    assertThat(other.lastLeader().leaseLeft()).as("of another lease").isEmpty();
  }

  @Test
  void it_waits_for_an_unseen_leader_that_claimed_a_timeline() {
    AgentMemory before = whenLed(Duration.ofSeconds(4), Duration.ofSeconds(2));
    waits(leaseEnded(before).claimed(2, 5), "node2");
    AgentMemory free = MemoryUpdate.after(leaseEnded(before).later(Duration.ofMillis(-10)).now());
    takesTheKey(leaseEnded(free));
    waits(leaseEnded(free).claimed(2, 5), "node2");
    waits(keyGone(whenLed(SECOND, Duration.ofSeconds(20))).claimed(2, 5), "node2");
  }

  private static Seen restarted() {
    return keyGone(AgentMemory.NONE).without("node2");
  }

  @Test
  void a_node_that_has_never_seen_a_leader_waits_for_a_time_to_live() {
    waits(restarted(), "the former leader");
    AgentMemory first = MemoryUpdate.after(restarted().later(TIME_TO_LIVE.negated()).now());
    takesTheKey(restarted().remembers(first));
  }

  @Test
  void the_last_leader_and_the_first_one_do_not_wait() {
    var promoted = new HistoryLine(1, new Lsn(900), "", Optional.empty(), Optional.of("node1"));
    takesTheKey(restarted().timeline(2).history(promoted));
    takesTheKey(restarted().sync("node1", Set.of(), 0));
    takesTheKey(restarted().neverLed().primary());
  }

  /** All keys were deleted, and the agents of the leader and of this node have been restarted. */
  @Test
  void a_restarted_replica_waits_for_the_leader_that_it_was_copied_from() {
    waits(restarted().neverLed(), "the former leader");
    Seen starting = restarted().neverLed().server(ServerState.STARTING).standbySignal();
    AgentMemory before = MemoryUpdate.after(starting.later(SECOND.negated()).now());
    waits(restarted().neverLed().remembers(before), "the former leader");
  }

  /** On the first timeline the store does not name the last leader once the key is free. */
  @Test
  void the_node_that_bootstrapped_the_cluster_does_not_wait_after_a_restart() {
    assertThat(waitsUntil(stopped())).isEqualTo(NOW);
    Moment later = NOW.plus(TIME_TO_LIVE);
    assertThat(waitsUntil(stopped().standbySignal())).as("a copy").isEqualTo(later);
    assertThat(waitsUntil(stopped().timeline(2))).as("promoted by hand").isEqualTo(later);
    assertThat(waitsUntil(stopped().claimed(2, 5))).as("another node led since").isEqualTo(later);
    AgentMemory node2Led = whenLed(Duration.ofSeconds(26), Duration.ofSeconds(20));
    assertThat(waitsUntil(stopped().remembers(node2Led))).isEqualTo(later);
  }

  @Test
  void it_does_not_wait_if_it_started_as_a_replica_before_the_first_read() {
    AgentMemory before = MemoryUpdate.after(stopped().storeUnreachable().now());
    Seen replica = restarted().standbySignal().remembers(before);
    assertThat(waitsUntil(replica)).isEqualTo(NOW);
    assertThat(waitsUntil(replica.claimed(2, 5))).isEqualTo(NOW.plus(TIME_TO_LIVE));
  }

  private static Seen stopped() {
    return restarted().server(ServerState.STOPPED);
  }

  private static Moment waitsUntil(Seen seen) {
    return TakeoverDelay.after(seen.now()).orElseThrow().until();
  }

  @Test
  void it_waits_if_the_store_has_lost_its_keys() {
    waits(leaseEnded(whenLed(SECOND, Duration.ofSeconds(20))).neverLed(), "node2");
  }

  @Test
  void the_last_leader_waits_if_another_node_has_claimed_a_timeline_since() {
    waits(restarted().sync("node1", Set.of(), 0).claimed(2, 5), "the former leader");
  }

  @Test
  void while_the_store_is_unreachable_the_delay_is_kept() {
    AgentMemory known =
        MemoryUpdate.after(leaseEnded(whenLed(SECOND, Duration.ofSeconds(20))).now());
    AgentMemory after = MemoryUpdate.after(leaseEnded(known).storeUnreachable().now());
    assertThat(after.vacancy()).isPresent().isEqualTo(known.vacancy());
  }

  /** The renewal arrived after the last query, and the store ended the lease before the next. */
  @Test
  void a_late_renewal_is_not_mistaken_for_an_expiry_on_time() {
    Seen expired = leaseEnded(whenLed(SECOND, Duration.ZERO));
    takesTheKey(expired);
    waits(
        expired.renewal(new RecordedRenewal(LeaseId.of(8), 20, Seen.NOW.plus(TIME_TO_LIVE))),
        "node2");
  }

  /** The leader records only renewals that come later than that. */
  @Test
  void an_expiry_counts_as_on_time_only_if_half_of_the_lease_was_seen_to_have_passed() {
    takesTheKey(leaseEnded(whenLed(Duration.ofSeconds(16), Duration.ofSeconds(14))));
    waits(leaseEnded(whenLed(Duration.ofSeconds(16), Duration.ofSeconds(15))), "node2");
  }
}
