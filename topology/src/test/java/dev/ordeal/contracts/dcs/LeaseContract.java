package dev.ordeal.contracts.dcs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.agent.cycle.Lease;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.TimelineClaim;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** Leases: their duration, and the keys that end with them. */
public interface LeaseContract extends StoreFixture {
  /** The maximum delay after the TTL: etcd and ZooKeeper look for expired leases twice a second. */
  Duration EXPIRY = Duration.ofSeconds(3);

  @Test
  default void a_renewed_lease_holds_and_an_expired_one_deletes_its_keys() {
    at(place -> {
      Dcs dcs = place.dcs();
      LeaseId lease = dcs.grantLease(TIME_TO_LIVE).id();
      dcs.takeLeaderKey("node1", lease, TimelineClaim.NONE);
      dcs.writeMember("node1", Map.of("state", "running"), lease);
      Moment renewed = place.world().monotonic();
      for (int i = 0; i < 5; i++) {
        place.world().sleep(TIME_TO_LIVE.dividedBy(4));
        renewed = place.world().monotonic();
        assertThat(dcs.renewLease(lease)).isTrue();
      }
      StoreView held = place.another().read();
      assertThat(held.isLeader("node1")).isTrue();
      assertThat(held.member("node1")).isPresent();
      place.until(TIME_TO_LIVE.plus(EXPIRY), () -> place.another().read().leader().isEmpty());
      assertThat(place.world().monotonic().since(renewed)).isGreaterThan(TIME_TO_LIVE);
      assertThat(place.another().read().members()).isEmpty();
    });
  }

  @Test
  default void a_lease_that_has_run_out_is_neither_renewed_nor_written_under() {
    at(place -> {
      Dcs dcs = place.dcs();
      LeaseId lease = dcs.grantLease(TIME_TO_LIVE).id();
      dcs.takeLeaderKey("node1", lease, TimelineClaim.NONE);
      place.until(EXPIRY.plus(TIME_TO_LIVE), () -> dcs.read().leader().isEmpty());
      assertThat(dcs.renewLease(lease)).isFalse();
      assertThatThrownBy(() -> dcs.writeMember("node1", Map.of("state", "running"), lease))
          .isInstanceOf(PortFailure.Refused.class);
      assertThatThrownBy(() -> dcs.takeLeaderKey("node1", lease, TimelineClaim.NONE))
          .isInstanceOf(PortFailure.Refused.class);
      assertThat(dcs.read().leader()).isEmpty();
      assertThat(dcs.read().members()).isEmpty();
      place
          .another()
          .takeLeaderKey("node2", place.another().grantLease(LONG_LEASE).id(), TimelineClaim.NONE);
      assertThat(succeeds(() -> dcs.takeLeaderKey("node1", lease, TimelineClaim.NONE))).isFalse();
      assertThat(succeeds(() -> dcs.moveLeaderKey("node1", lease))).isFalse();
      assertThat(dcs.read().isLeader("node2")).isTrue();
    });
  }

  /** A store may refuse an ended lease before it evaluates the conditions. */
  private static boolean succeeds(BooleanSupplier request) {
    try {
      return request.getAsBoolean();
    } catch (PortFailure.Refused e) {
      return false;
    }
  }

  @Test
  default void a_lease_is_granted_as_requested_and_lasts_that_long() {
    at(place -> {
      Moment begin = place.world().monotonic();
      Lease lease = place.dcs().grantLease(TIME_TO_LIVE);
      assertThat(lease).isEqualTo(new Lease(lease.id(), TIME_TO_LIVE));
      place.dcs().writeMember("node1", Map.of(), lease.id());
      place.until(TIME_TO_LIVE.plus(EXPIRY), () -> place.another().read().members().isEmpty());
      assertThat(place.world().monotonic().since(begin)).isGreaterThanOrEqualTo(TIME_TO_LIVE);
    });
  }

  @Test
  default void a_lease_outlives_the_leader_of_the_store() {
    at(place -> {
      Dcs dcs = place.dcs();
      LeaseId lease = dcs.grantLease(LONG_LEASE).id();
      dcs.takeLeaderKey("node1", lease, TimelineClaim.NONE);
      place.kill(place.leader());
      place.until(Duration.ofSeconds(10), () -> OutageContract.answers(dcs));
      assertThat(dcs.renewLease(lease)).isTrue();
      assertThat(dcs.recordRenewal(lease, false)).isTrue();
      assertThat(dcs.read().leader()).map(LeaderKey::lease).contains(lease);
    });
  }

  @Test
  default void a_key_that_is_moved_to_another_lease_outlives_the_first_one() {
    at(place -> {
      Dcs dcs = place.dcs();
      LeaseId first = dcs.grantLease(TIME_TO_LIVE.multipliedBy(2)).id();
      dcs.takeLeaderKey("node1", first, TimelineClaim.NONE);
      dcs.writeMember("node1", Map.of("state", "starting"), first);
      dcs.writeMember("node2", Map.of("state", "running"), first);
      LeaseId second = dcs.grantLease(LONG_LEASE).id();
      assertThat(dcs.moveLeaderKey("node2", second)).isFalse();
      assertThat(dcs.read().leader().orElseThrow().lease()).isEqualTo(first);
      assertThat(dcs.moveLeaderKey("node1", second)).isTrue();
      dcs.writeMember("node1", Map.of("state", "running"), second);
      place.until(
          EXPIRY.plus(TIME_TO_LIVE.multipliedBy(2)), () -> dcs.read().member("node2").isEmpty());
      assertThat(dcs.read().leader().orElseThrow().lease()).isEqualTo(second);
      assertThat(dcs.read().member("node1").orElseThrow().isRunning()).isTrue();
    });
  }
}
