package dev.ordeal.contracts.dcs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.agent.policy.model.TimelineClaim;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A watch reports all changes, and continues after outages. */
public interface WatchContract extends StoreFixture {
  @Test
  default void a_watch_reports_each_change_once() {
    at(place -> {
      Mailbox<String> changes = startWatch(place);
      place.another().writeFailover(Map.of("leader", "node1"));
      place.otherCluster().writeInitialize("72");
      place.another().writeConfiguration(Map.of("ttl", 30));
      place.another().writeMember("node2", Map.of(), place.another().grantLease(TIME_TO_LIVE));
      place.another().deleteInitialize("node2");
      assertThat(changesWithin(place, changes, Duration.ofSeconds(1)))
          .containsExactly("failover", "config", "members/node2");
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
      assertThat(changesWithin(place, changes, Duration.ofMillis(1_500))).containsExactly("", "");
      place.thaw(frozen);
      awaitChange(place, changes, "");
    });
  }

  @Test
  default void a_watch_reports_every_key_that_ends_with_a_lease() {
    at(place -> {
      Dcs other = place.another();
      long lease = other.grantLease(TIME_TO_LIVE);
      other.takeLeaderKey("node2", lease, TimelineClaim.NONE);
      other.writeMember("node2", Map.of(), lease);
      other.writeMember("node3", Map.of(), lease);
      // A lagging member would still report these writes.
      place.world().sleep(Duration.ofMillis(500));
      Mailbox<String> changes = startWatch(place);
      List<String> reported = new ArrayList<>();
      place.until(
          TIME_TO_LIVE.plus(LeaseContract.EXPIRY),
          () -> {
            changes.take(Duration.ZERO).ifPresent(reported::add);
            return !reported.isEmpty();
          });
      reported.addAll(changesWithin(place, changes, Duration.ofMillis(500)));
      assertThat(reported).containsExactly("leader", "members/node2", "members/node3");
    });
  }

  @Test
  default void a_watch_continues_whichever_member_is_frozen() {
    at(place -> {
      Mailbox<String> changes = startWatch(place);
      for (int i = 0; i < place.members().size(); i++) {
        NodeName away = place.members().get(i);
        String name = "node" + i;
        place.freeze(away);
        long lease = place.another().grantLease(TIME_TO_LIVE.multipliedBy(10));
        place.another().writeMember(name, Map.of(), lease);
        awaitChange(place, changes, "members/" + name);
        place.thaw(away);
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

  /** Starts a watch and waits until it has begun at all members. */
  private static Mailbox<String> startWatch(Place place) {
    Mailbox<String> changes = place.world().mailbox();
    place.dcs().watch(changes::put);
    List<String> starts = new ArrayList<>();
    while (starts.size() < place.members().size()) {
      Optional<String> reported = changes.take(LIMIT);
      assertThat(reported).as("how a watch begins, after " + starts).contains("");
      starts.add("");
    }
    return changes;
  }

  private static List<String> changesWithin(Place place, Mailbox<String> changes, Duration within) {
    Moment end = place.world().monotonic().plus(within);
    List<String> reported = new ArrayList<>();
    for (var next = Optional.of(""); next.isPresent(); next.ifPresent(reported::add)) {
      next = changes.take(end.since(place.world().monotonic()));
    }
    return reported;
  }

  /** Skips changes until that of {@code key}. */
  private static void awaitChange(Place place, Mailbox<String> changes, String key) {
    Moment end = place.world().monotonic().plus(Duration.ofSeconds(5));
    Optional<String> next;
    do {
      next = changes.take(end.since(place.world().monotonic()));
      assertThat(next).as("news, until '" + key + "' is told").isPresent();
    } while (next.filter(key::equals).isEmpty());
  }
}
