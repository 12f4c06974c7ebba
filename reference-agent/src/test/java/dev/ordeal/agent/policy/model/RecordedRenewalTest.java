package dev.ordeal.agent.policy.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.MemoryUpdate;
import dev.ordeal.agent.policy.Seen;
import dev.ordeal.world.Moment;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** In a store that cannot tell the time left of a lease, node2 leads until its key is gone. */
final class RecordedRenewalTest {
  private static final Moment NOW = Seen.NOW;
  private static final Moment AFTER_TTL = NOW.plus(DynamicSettings.DEFAULTS.timing().timeToLive());
  private static final LeaseId LEADER = LeaseId.of(8);
  private static final RecordedRenewal EXPIRED = new RecordedRenewal(LEADER, 6, NOW);

  private static Seen replica() {
    return Seen.replica().storeWithout(StoreCapability.LEASE_LEFT);
  }

  private static Seen after(Seen before) {
    AgentMemory memory = MemoryUpdate.after(before.later(Duration.ofSeconds(-12)).now());
    return replica().remembers(memory).noLeader().without("node2").silent("node2");
  }

  private static Seen afterReferenceAgent() {
    return after(replica().referenceAgent("node2").renewal(EXPIRED));
  }

  private static Moment until(Seen seen) {
    return TakeoverDelay.after(seen.now()).orElseThrow().until();
  }

  private static RecordedRenewal later(LeaseId lease, long revision) {
    return new RecordedRenewal(lease, revision, NOW.plus(Duration.ofSeconds(7)));
  }

  @Test
  void after_an_ordinary_expiry_the_key_is_taken_at_once() {
    assertThat(afterReferenceAgent().renewal(EXPIRED).decision().actions())
        .contains(new Action.TakeLeaderKey());
  }

  @Test
  void after_an_early_end_a_replica_waits_for_the_rest_of_the_time_to_live() {
    Seen seen = afterReferenceAgent().renewal(later(LEADER, 7));
    assertThat(seen.decision().reason()).endsWith("may accept writes for another 7.0 s");
  }

  @Test
  void a_record_that_is_deleted_unreadable_or_of_an_earlier_leader_proves_nothing() {
    assertThat(until(afterReferenceAgent())).isEqualTo(AFTER_TTL);
    assertThat(until(afterReferenceAgent().renewal(new RecordedRenewal(LeaseId.NONE, 7, NOW))))
        .isEqualTo(AFTER_TTL);
    var earlier = new RecordedRenewal(LeaseId.of(3), 2, NOW);
    assertThat(until(after(replica().without("node2").renewal(earlier)).renewal(earlier)))
        .isEqualTo(AFTER_TTL);
  }

  @Test
  void a_leader_that_came_and_went_between_two_reads_is_waited_for() {
    RecordedRenewal unseen = later(LeaseId.of(9), 7);
    Seen vacant = after(afterReferenceAgent().renewal(EXPIRED));
    assertThat(until(vacant.renewal(unseen))).isEqualTo(unseen.writesUntil());
    assertThat(until(after(replica()).renewal(unseen))).isEqualTo(unseen.writesUntil());
  }

  @Test
  void a_release_ends_the_wait_unless_the_key_was_acquired_again() {
    long released = Seen.replica().released().now().store().released();
    RecordedRenewal before = later(LEADER, released - 1);
    RecordedRenewal since = later(LEADER, released + 1);
    assertThat(until(afterReferenceAgent().released().renewal(before))).isEqualTo(NOW);
    assertThat(until(afterReferenceAgent().released().renewal(since)))
        .isEqualTo(since.writesUntil());
  }

  @Test
  void without_shared_revisions_a_release_counts_only_if_no_renewal_came_with_it() {
    Seen seen = afterReferenceAgent().storeWithout(StoreCapability.SHARED_REVISIONS).released();
    assertThat(until(seen.renewal(later(LEADER, EXPIRED.revision())))).isEqualTo(NOW);
    assertThat(until(seen.renewal(later(LEADER, 7)))).isGreaterThan(NOW);
  }

  @Test
  void a_patroni_leader_is_waited_for_from_its_last_status() {
    Moment ttlAgo = NOW.minus(AFTER_TTL.since(NOW));
    assertThat(until(after(replica()).statusSeen(ttlAgo))).as("expired").isEqualTo(NOW);
    assertThat(until(after(replica()).statusSeen(NOW))).as("ended early").isEqualTo(AFTER_TTL);
    assertThat(until(after(replica()))).as("all keys deleted").isEqualTo(AFTER_TTL);
  }

  @Test
  void patroni_has_released_the_key_if_its_session_is_still_there() {
    AgentMemory led = MemoryUpdate.after(replica().now());
    assertThat(until(replica().remembers(led).noLeader().statusSeen(NOW))).isEqualTo(NOW);
  }

  @Test
  void the_wait_for_patroni_ends_when_it_is_back_as_a_replica_and_no_other_leader_can_write() {
    AgentMemory waiting = MemoryUpdate.after(after(replica()).statusSeen(NOW).now());
    Seen back = replica().remembers(waiting).noLeader().statusSeen(NOW).anotherLease("node2");
    assertThat(until(back)).isEqualTo(NOW);
    RecordedRenewal unseen = later(LeaseId.of(9), 7);
    assertThat(until(back.renewal(unseen))).isEqualTo(unseen.writesUntil());
  }

  private static Seen longAfter(Seen before) {
    AgentMemory memory = MemoryUpdate.after(before.later(Duration.ofMinutes(-5)).now());
    return replica().remembers(memory).noLeader().statusSeen(NOW);
  }

  @Test
  void a_patroni_member_that_may_have_led_while_the_store_was_unreachable_is_waited_for() {
    Seen led = replica().referenceAgent("node2").renewal(EXPIRED);
    Seen vacant = afterReferenceAgent().renewal(EXPIRED);
    assertThat(until(longAfter(led).without("node2").renewal(EXPIRED))).isEqualTo(AFTER_TTL);
    assertThat(until(longAfter(vacant).without("node2").renewal(EXPIRED))).isEqualTo(AFTER_TTL);
  }

  @Test
  void a_patroni_leader_that_is_back_as_a_replica_says_nothing_about_an_unseen_successor() {
    Seen first = longAfter(replica()).anotherLease("node2");
    Seen next =
        replica()
            .remembers(MemoryUpdate.after(first.now()))
            .noLeader()
            .statusSeen(NOW)
            .anotherLease("node2");
    assertThat(until(first)).isEqualTo(AFTER_TTL);
    assertThat(until(next)).isEqualTo(AFTER_TTL);
  }

  @Test
  void a_recorded_time_to_live_counts_if_the_configured_one_is_shorter() {
    var longer = new RecordedRenewal(LEADER, 6, AFTER_TTL.plus(Duration.ofSeconds(9)));
    assertThat(until(replica().remembers(AgentMemory.NONE).noLeader().renewal(longer)))
        .isEqualTo(longer.writesUntil());
  }

  @Test
  void an_agent_that_has_just_started_waits_for_a_time_to_live() {
    assertThat(until(replica().remembers(AgentMemory.NONE).noLeader().renewal(EXPIRED)))
        .isEqualTo(AFTER_TTL);
  }
}
