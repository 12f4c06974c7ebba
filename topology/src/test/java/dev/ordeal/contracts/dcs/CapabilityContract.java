package dev.ordeal.contracts.dcs;

import static dev.ordeal.agent.policy.model.StoreCapability.HANDOVER;
import static dev.ordeal.agent.policy.model.StoreCapability.LEASE_LEFT;
import static dev.ordeal.contracts.dcs.LeaseContract.EXPIRY;
import static dev.ordeal.contracts.dcs.WatchContract.awaitChange;
import static dev.ordeal.contracts.dcs.WatchContract.changesWithin;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.ClusterStatus;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.RecordedRenewal;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.TimelineClaim;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The optional capabilities where a store declares them, and what replaces them where not. */
public interface CapabilityContract extends StoreFixture {
  @Test
  default void the_store_declares_its_capabilities() {
    at(place -> assertThat(place.dcs().capabilities()).isEqualTo(capabilities()));
  }

  @Test
  default void the_remaining_time_of_a_lease_is_in_whole_seconds_and_reading_it_renews_nothing() {
    at(place -> {
      Dcs dcs = place.dcs();
      Dcs another = place.another();
      Duration timeToLive = Duration.ofSeconds(5);
      Moment granted = place.world().monotonic();
      LeaseId lease = dcs.grantLease(timeToLive).id();
      dcs.takeLeaderKey("node1", lease, TimelineClaim.NONE);
      if (!capabilities().contains(LEASE_LEFT)) {
        assertThatThrownBy(() -> another.leaseLeft(lease))
            .isInstanceOf(UnsupportedOperationException.class);
        return;
      }
      assertLeft(place, lease, granted.plus(timeToLive), timeToLive.minusSeconds(1));
      place.world().sleep(Duration.ofMillis(1_500));
      assertLeft(place, lease, granted.plus(timeToLive), timeToLive.minusSeconds(2));
      Moment renewed = place.world().monotonic();
      dcs.renewLease(lease);
      assertLeft(place, lease, renewed.plus(timeToLive), timeToLive.minusSeconds(1));
      place.until(EXPIRY.plus(timeToLive), () -> another.leaseLeft(lease).isEmpty());
      place.until(EXPIRY, () -> dcs.read().leader().isEmpty());
      assertThat(dcs.leaseLeft(LeaseId.of(lease.number() + 1)))
          .as("a lease that never was")
          .isEmpty();
    });
  }

  private static void assertLeft(Place place, LeaseId lease, Moment earliestEnd, Duration most) {
    Duration left = place.another().leaseLeft(lease).orElseThrow();
    assertThat(left).isBetween(earliestEnd.since(place.world().monotonic()).minusSeconds(1), most);
  }

  @Test
  default void the_last_renewal_of_the_leader_is_recorded_and_outlives_its_lease() {
    at(place -> {
      Dcs dcs = place.dcs();
      Dcs another = place.another();
      LeaseId lease = dcs.grantLease(TIME_TO_LIVE).id();
      dcs.takeLeaderKey("node1", lease, TimelineClaim.NONE);
      var withKey = another.read().renewal();
      Moment sent = place.world().monotonic();
      assertThat(dcs.renewLease(lease)).isTrue();
      assertThat(dcs.recordRenewal(lease, false)).isTrue();
      if (capabilities().contains(LEASE_LEFT)) {
        assertThat(another.read().renewal()).isEmpty();
        return;
      }
      assertThat(withKey).map(RecordedRenewal::lease).contains(lease);
      RecordedRenewal last = another.read().renewal().orElseThrow();
      assertThat(last.lease()).isEqualTo(lease);
      assertThat(last.revision()).isGreaterThan(withKey.orElseThrow().revision());
      assertThat(last.writesUntil())
          .isBetween(sent.plus(TIME_TO_LIVE), place.world().monotonic().plus(TIME_TO_LIVE));
      place.until(TIME_TO_LIVE.plus(EXPIRY), () -> another.read().leader().isEmpty());
      assertThatThrownBy(() -> dcs.recordRenewal(lease, false))
          .isInstanceOf(PortFailure.Refused.class);
      assertThat(another.read().renewal()).contains(last);
    });
  }

  @Test
  default void a_renewal_is_not_recorded_once_another_lease_holds_the_leader_key() {
    at(place -> {
      Dcs dcs = place.dcs();
      Dcs another = place.another();
      LeaseId lease = dcs.grantLease(LONG_LEASE).id();
      LeaseId other = another.grantLease(LONG_LEASE).id();
      dcs.takeLeaderKey("node1", lease, TimelineClaim.NONE);
      assertThat(dcs.recordRenewal(lease, false)).isTrue();
      another.moveLeaderKey("node1", other);
      var moved = another.read().renewal();
      if (!capabilities().contains(LEASE_LEFT)) {
        assertThatThrownBy(() -> dcs.recordRenewal(lease, false))
            .isInstanceOf(PortFailure.Refused.class);
      }
      dcs.read();
      assertThat(dcs.recordRenewal(lease, false)).isEqualTo(capabilities().contains(LEASE_LEFT));
      assertThat(another.read().renewal()).isEqualTo(moved);
    });
  }

  /** Otherwise a failover would take up to {@code loop_wait} longer. */
  @Test
  default void a_watching_member_counts_from_the_renewal_and_not_from_its_next_read() {
    at(place -> {
      Dcs dcs = place.dcs();
      Duration timeToLive = TIME_TO_LIVE.multipliedBy(5);
      LeaseId lease = dcs.grantLease(timeToLive).id();
      dcs.takeLeaderKey("node1", lease, TimelineClaim.NONE);
      Mailbox<String> changes = place.world().mailbox();
      place.another().watch(changes::put);
      awaitChange(place, changes, "");
      changesWithin(place, changes, Duration.ofMillis(500));
      dcs.recordRenewal(lease, false);
      assertThat(changesWithin(place, changes, Duration.ofSeconds(1)))
          .as("no key is reported; the watch may still start at another member")
          .allMatch(String::isEmpty);
      Moment read = place.world().monotonic();
      var renewal = place.another().read().renewal();
      assertThat(renewal.isEmpty()).isEqualTo(capabilities().contains(LEASE_LEFT));
      renewal.ifPresent(last -> assertThat(last.writesUntil()).isLessThan(read.plus(timeToLive)));
    });
  }

  @Test
  default void the_leader_key_is_handed_to_a_member_under_its_lease_unless_it_was_written_since() {
    at(place -> {
      Dcs dcs = place.dcs();
      LeaseId ownLease = dcs.grantLease(LONG_LEASE).id();
      LeaseId otherLease = place.another().grantLease(LONG_LEASE).id();
      ClusterStatus status = ClusterStatus.at(new Lsn(4711));
      dcs.takeLeaderKey("node1", ownLease, TimelineClaim.NONE);
      place.another().writeMember("node2", Map.of("state", "running"), otherLease);
      StoreView before = dcs.read();
      if (!capabilities().contains(HANDOVER)) {
        refusesHandover(dcs, before);
        return;
      }
      Member successor = before.member("node2").orElseThrow();
      LeaderKey held = before.leader().orElseThrow();
      TimelineClaim claim = new TimelineClaim(2, 0);
      assertThat(dcs.moveLeaderKey("node1", ownLease)).isTrue();
      assertThat(dcs.handLeaderKey(held, successor, status, claim)).as("written since").isFalse();
      LeaderKey now = dcs.read().leader().orElseThrow();
      assertThat(now.name()).isEqualTo("node1");
      assertThat(dcs.handLeaderKey(now, successor, status, claim)).isTrue();
      StoreView view = place.another().read();
      assertThat(view.leader()).map(LeaderKey::name).contains("node2");
      assertThat(view.leader()).map(LeaderKey::lease).contains(otherLease);
      assertThat(view.released()).isGreaterThan(now.modRevision());
      assertThat(view.status()).isEqualTo(status);
      assertThat(view.timelines().claim().timeline()).isEqualTo(2);
      assertThat(view.leader())
          .as("claimed with the key")
          .map(LeaderKey::modRevision)
          .contains(view.timelines().claim().revision());
      assertThat(dcs.handLeaderKey(now, successor, status, claim))
          .as("handed over already")
          .isFalse();
      assertThat(dcs.releaseLeaderKey("node1")).isFalse();
    });
  }

  /** Otherwise a delayed request would promote a second primary beside the next leader. */
  @Test
  default void a_leader_key_that_is_handed_over_comes_free_where_a_timeline_was_claimed_since() {
    at(place -> {
      Dcs dcs = place.dcs();
      LeaseId ownLease = dcs.grantLease(LONG_LEASE).id();
      dcs.takeLeaderKey("node1", ownLease, TimelineClaim.NONE);
      dcs.writeMember("node2", Map.of("state", "running"), ownLease);
      StoreView before = dcs.read();
      if (!capabilities().contains(HANDOVER)) {
        refusesHandover(dcs, before);
        return;
      }
      assertThat(dcs.claimTimeline(new TimelineClaim(2, 0), "node1")).isTrue();
      assertThat(
              dcs.handLeaderKey(
                  before.leader().orElseThrow(),
                  before.member("node2").orElseThrow(),
                  ClusterStatus.at(new Lsn(4711)),
                  new TimelineClaim(2, 0)))
          .isFalse();
      assertThat(dcs.read().leader()).isEmpty();
    });
  }

  private static void refusesHandover(Dcs dcs, StoreView before) {
    assertThatThrownBy(() ->
            dcs.handLeaderKey(
                before.leader().orElseThrow(),
                before.member("node2").orElseThrow(),
                ClusterStatus.UNKNOWN,
                new TimelineClaim(2, 0)))
        .isInstanceOf(UnsupportedOperationException.class);
    assertThat(dcs.read().leader()).isEqualTo(before.leader());
  }

  @Test
  default void a_late_renewal_is_recorded_in_every_store() {
    at(place -> {
      Dcs dcs = place.dcs();
      LeaseId lease = dcs.grantLease(LONG_LEASE).id();
      dcs.takeLeaderKey("node1", lease, TimelineClaim.NONE);
      long before = dcs.read().renewal().map(RecordedRenewal::revision).orElse(0L);
      assertThat(dcs.recordRenewal(lease, true)).isTrue();
      RecordedRenewal late = place.another().read().renewal().orElseThrow();
      assertThat(late.lease()).isEqualTo(lease);
      assertThat(late.revision()).isGreaterThan(before);
      dcs.releaseLeaderKey("node1");
      assertThat(dcs.recordRenewal(lease, true)).isFalse();
    });
  }
}
