package dev.ordeal.contracts.dcs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.agent.policy.model.ClusterStatus;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.TimelineClaim;
import dev.ordeal.agent.store.ClusterKeys;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A watch reports all changes except those of member keys, and continues after outages. */
public interface WatchContract extends StoreFixture {
  @Test
  default void a_watch_reports_each_change_once() {
    at(place -> {
      Mailbox<String> changes = startWatch(place);
      place.another().writeFailover(Map.of("leader", "node1"));
      place.otherCluster().writeInitialize("72");
      place.another().writeConfiguration(Map.of("ttl", 30));
      place.another().writeMember("node2", Map.of(), place.another().grantLease(LONG_LEASE).id());
      place.another().deleteInitialize("node2");
      assertThat(awaitChanges(place, changes, 2, Duration.ofSeconds(1)))
          .satisfies(reported -> areReported(reported, "failover", "config"));
    });
  }

  @Test
  default void a_watch_reports_keys_that_sort_before_and_after_the_members() {
    at(place -> {
      Mailbox<String> changes = startWatch(place);
      Dcs other = place.another();
      other.takeLeaderKey("node2", other.grantLease(LONG_LEASE).id(), TimelineClaim.NONE);
      awaitChange(place, changes, "leader");
      other.writeStatus(ClusterStatus.at(new Lsn(4711)), "node2");
      awaitChange(place, changes, "status");
    });
  }

  @Test
  default void a_watch_reports_a_key_that_ends_with_the_lease_of_several() {
    at(place -> {
      Dcs other = place.another();
      LeaseId lease = other.grantLease(TIME_TO_LIVE.multipliedBy(2)).id();
      other.takeLeaderKey("node2", lease, TimelineClaim.NONE);
      other.writeMember("node2", Map.of(), lease);
      other.writeMember("node3", Map.of(), lease);
      // A lagging member would still report these writes.
      place.world().sleep(Duration.ofMillis(500));
      Mailbox<String> changes = startWatch(place);
      List<String> reported =
          awaitChanges(place, changes, 1, TIME_TO_LIVE.multipliedBy(2).plus(LeaseContract.EXPIRY));
      areReported(reported, "leader");
    });
  }

  @Test
  default void a_watch_continues_whichever_member_is_frozen() {
    at(place -> {
      Mailbox<String> changes = startWatch(place);
      Duration limit = LIMIT.plus(slowElection());
      place.another().useTiming(limit, limit);
      for (int i = 0; i < place.members().size(); i++) {
        NodeName away = place.members().get(i);
        place.freeze(away);
        // Another key each time, since a thawed member may report the previous one again.
        switch (i % 3) {
          case 0 -> place.another().writeFailover(Map.of("leader", "node" + i));
          case 1 -> place.another().writeConfiguration(Map.of("ttl", 30 + i));
          default -> place.another().writeInitialize("7" + i);
        }
        awaitChange(place, changes, List.of("failover", "config", "initialize").get(i % 3));
        place.thaw(away);
        place.awaitRejoin(away);
      }
    });
  }

  @Test
  default void a_watch_reports_a_possible_gap_and_continues() {
    at(place -> {
      Mailbox<String> changes = startWatch(place);
      place.members().forEach(place::kill);
      place.world().sleep(Duration.ofMillis(500));
      place.members().forEach(place::start);
      awaitChange(place, changes, "");
      place.until(Duration.ofSeconds(10), () -> OutageContract.answers(place.another()));
      changesWithin(place, changes, Duration.ofSeconds(1));
      place.another().writeInitialize("71");
      awaitChange(place, changes, "initialize");
    });
  }

  /**
   * Asserts that each key is reported once. A store may report several changes at once, in any
   * order.
   */
  default void areReported(List<? extends String> reported, String... keys) {
    assertThat(List.<String>copyOf(reported)).containsExactlyInAnyOrder(keys);
  }

  /** Starts a watch and waits until it has begun, at one member or at several. */
  default Mailbox<String> startWatch(Place place) {
    Mailbox<String> changes = place.world().mailbox();
    place.dcs().watch(changes::put);
    assertThat(changes.take(place.atMost(LIMIT))).as("the start of the watch").contains("");
    assertThat(changesWithin(place, changes, Duration.ofMillis(500))).allMatch(String::isEmpty);
    return changes;
  }

  /** Waits for {@code count} changes, and briefly for any further ones; skips member keys. */
  static List<String> awaitChanges(
      Place place, Mailbox<String> changes, int count, Duration limit) {
    List<String> reported = new ArrayList<>();
    place.until(
        limit,
        () -> {
          changes.take(Duration.ZERO).filter(WatchContract::isRequired).ifPresent(reported::add);
          return reported.size() == count;
        });
    reported.addAll(changesWithin(place, changes, Duration.ofSeconds(1)));
    return reported.stream().filter(WatchContract::isRequired).toList();
  }

  private static boolean isRequired(String key) {
    return !key.startsWith(ClusterKeys.MEMBERS);
  }

  static List<String> changesWithin(Place place, Mailbox<String> changes, Duration within) {
    Moment end = place.world().monotonic().plus(within);
    List<String> reported = new ArrayList<>();
    for (var next = Optional.of(""); next.isPresent(); next.ifPresent(reported::add)) {
      next = changes.take(end.since(place.world().monotonic()));
    }
    return reported;
  }

  /** Skips changes until that of {@code key}. */
  static void awaitChange(Place place, Mailbox<String> changes, String key) {
    Moment end = place.world().monotonic().plus(place.atMost(Duration.ofSeconds(5)));
    Optional<String> next;
    do {
      next = changes.take(end.since(place.world().monotonic()));
      assertThat(next).as("news, until '" + key + "' is told").isPresent();
    } while (next.filter(key::equals).isEmpty());
  }
}
