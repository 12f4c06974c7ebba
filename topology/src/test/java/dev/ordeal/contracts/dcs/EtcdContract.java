package dev.ordeal.contracts.dcs;

import static dev.ordeal.contracts.dcs.WatchContract.awaitChange;
import static dev.ordeal.contracts.dcs.WatchContract.awaitChanges;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.StoreCapability;
import dev.ordeal.agent.policy.model.TimelineClaim;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What etcd guarantees beyond {@link DcsContract}. */
public interface EtcdContract extends DcsContract, BallotContract {
  @Override
  default Set<StoreCapability> capabilities() {
    return EnumSet.allOf(StoreCapability.class);
  }

  /** etcd reports changes in their order. */
  @Override
  default void areReported(List<? extends String> reported, String... keys) {
    assertThat(List.<String>copyOf(reported)).containsExactly(keys);
  }

  /** The watch begins at all members. */
  @Override
  default Mailbox<String> startWatch(Place place) {
    Mailbox<String> changes = place.world().mailbox();
    place.dcs().watch(changes::put);
    for (int started = 0; started < place.members().size(); started++) {
      assertThat(changes.take(place.atMost(LIMIT)))
          .as("start of the watch after " + started)
          .contains("");
    }
    return changes;
  }

  @Test
  default void a_watch_reports_every_key_of_one_revision() {
    at(place -> {
      Mailbox<String> changes = startWatch(place);
      Dcs other = place.another();
      other.takeLeaderKey("node2", other.grantLease(LONG_LEASE).id(), TimelineClaim.NONE);
      areReported(awaitChanges(place, changes, 2, Duration.ofSeconds(1)), "leader", "acquired");
    });
  }

  @Test
  default void conditions_are_evaluated_before_an_ended_lease_is_refused() {
    at(place -> {
      Dcs dcs = place.dcs();
      LeaseId lease = dcs.grantLease(LONG_LEASE).id();
      dcs.takeLeaderKey("node2", lease, TimelineClaim.NONE);
      LeaseId unknown = LeaseId.of(lease.number() + 1_000_000);
      assertThat(dcs.takeLeaderKey("node1", unknown, TimelineClaim.NONE)).isFalse();
      assertThat(dcs.moveLeaderKey("node1", unknown)).isFalse();
    });
  }

  @Test
  default void a_lease_lasts_at_least_as_long_as_requested_and_as_the_minimum_of_the_store() {
    at(place -> {
      Dcs dcs = place.dcs();
      Moment begin = place.world().monotonic();
      dcs.writeMember("least", Map.of(), dcs.grantLease(Duration.ofMillis(1)).id());
      dcs.writeMember("odd", Map.of(), dcs.grantLease(Duration.ofMillis(1_100)).id());
      place.until(EXPIRY.plusSeconds(1), () -> place.dcs().read().member("least").isEmpty());
      // The minimum: 1.5 election timeouts of 500 ms, rounded up to whole seconds.
      assertThat(place.world().monotonic().since(begin)).isGreaterThan(Duration.ofSeconds(1));
      place.until(EXPIRY.plusSeconds(1), () -> place.dcs().read().member("odd").isEmpty());
      assertThat(place.world().monotonic().since(begin)).isGreaterThan(Duration.ofMillis(1_100));
    });
  }

  @Test
  default void a_new_leader_of_the_store_extends_every_lease_to_its_full_time() {
    at(place -> {
      Dcs dcs = place.dcs();
      NodeName leader = place.leader();
      Duration timeToLive = TIME_TO_LIVE.multipliedBy(3);
      dcs.takeLeaderKey("node1", dcs.grantLease(timeToLive).id(), TimelineClaim.NONE);
      place.world().sleep(TIME_TO_LIVE);
      Moment killed = place.world().monotonic();
      place.kill(leader);
      place.until(timeToLive.plusSeconds(10), () -> place.another().read().leader().isEmpty());
      assertThat(place.world().monotonic().since(killed)).isGreaterThan(timeToLive);
    });
  }

  @Test
  default void a_watch_reports_its_start_at_each_member() {
    at(place -> {
      NodeName leader = place.leader();
      NodeName frozen =
          place.members().stream().filter(each -> !each.equals(leader)).findFirst().orElseThrow();
      place.freeze(frozen);
      Mailbox<String> changes = place.world().mailbox();
      place.dcs().watch(changes::put);
      assertThat(awaitChanges(place, changes, 2, Duration.ofMillis(1_500))).containsExactly("", "");
      place.thaw(frozen);
      awaitChange(place, changes, "");
    });
  }
}
