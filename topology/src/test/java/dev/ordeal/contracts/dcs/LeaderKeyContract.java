package dev.ordeal.contracts.dcs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.agent.cycle.Lease;
import dev.ordeal.agent.policy.model.ClusterStatus;
import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.StoreCapability;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.TimelineClaim;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The leader key: acquisition, release, handover, and the writes that require it. */
public interface LeaderKeyContract extends StoreFixture {
  @Test
  default void the_leader_key_is_taken_once_and_given_back_by_its_owner_alone() {
    at(place -> {
      LeaseId lease = place.dcs().grantLease(LONG_LEASE).id();
      assertThat(place.dcs().takeLeaderKey("node1", lease, TimelineClaim.NONE)).isTrue();
      assertThat(place.dcs().takeLeaderKey("node1", lease, TimelineClaim.NONE)).isFalse();
      assertThat(
              place
                  .another()
                  .takeLeaderKey(
                      "node2", place.another().grantLease(LONG_LEASE).id(), TimelineClaim.NONE))
          .isFalse();
      assertThat(place.another().releaseLeaderKey("node2")).isFalse();
      LeaderKey key = place.another().read().leader().orElseThrow();
      assertThat(key.name()).isEqualTo("node1");
      assertThat(key.lease()).isEqualTo(lease);
      assertThat(place.another().read().released()).isZero();
      assertThat(place.dcs().releaseLeaderKey("node1")).isTrue();
      assertThat(place.dcs().releaseLeaderKey("node1")).isFalse();
      StoreView free = place.another().read();
      assertThat(free.leader()).isEmpty();
      assertThat(free.released())
          .isGreaterThan(
              capabilities().contains(StoreCapability.SHARED_REVISIONS) ? key.modRevision() : 0);
    });
  }

  /** Otherwise a delayed request could succeed after a leader that its sender has never seen. */
  @Test
  default void a_free_key_is_not_taken_by_an_agent_that_has_missed_a_promotion() {
    at(place -> {
      Dcs dcs = place.dcs();
      Dcs other = place.another();
      LeaseId otherLease = other.grantLease(LONG_LEASE).id();
      TimelineClaim second = new TimelineClaim(2, 0);
      assertThat(other.takeLeaderKeyToBePromoted(other.read(), "node2", otherLease, second))
          .isTrue();
      StoreView led = dcs.read();
      assertThat(led.timelines().claim().timeline()).isEqualTo(2);
      assertThat(led.leader()).map(LeaderKey::lease).contains(otherLease);
      if (capabilities().contains(StoreCapability.SHARED_REVISIONS)) {
        assertThat(led.leader())
            .as("claimed with the key")
            .contains(new LeaderKey("node2", otherLease, led.timelines().claim().revision()));
      }
      assertThat(other.releaseLeaderKey("node2")).isTrue();
      LeaseId ownLease = dcs.grantLease(LONG_LEASE).id();
      assertThat(dcs.takeLeaderKey("node1", ownLease, TimelineClaim.NONE)).isFalse();
      assertThat(dcs.takeLeaderKeyToBePromoted(dcs.read(), "node1", ownLease, second)).isFalse();
      assertThat(dcs.read().leader()).isEmpty();
      assertThat(dcs.takeLeaderKey("node1", ownLease, dcs.read().timelines().claim())).isTrue();
    });
  }

  /** A former primary leads again without a new timeline; earlier votes then show nothing. */
  @Test
  default void a_free_key_is_not_taken_for_a_promotion_by_an_agent_that_has_missed_a_leader() {
    at(place -> {
      Dcs dcs = place.dcs();
      Dcs former = place.another();
      Duration longEnough = Duration.ofMinutes(2);
      LeaseId own = dcs.grantLease(longEnough).id();
      LeaseId its = former.grantLease(longEnough).id();
      TimelineClaim claim = new TimelineClaim(2, 0);
      for (int release = 1; release <= 2; release++) {
        assertThat(former.takeLeaderKey("node2", its, TimelineClaim.NONE)).isTrue();
        StoreView before = dcs.read();
        assertThat(former.releaseLeaderKey("node2")).isTrue();
        assertThat(dcs.takeLeaderKeyToBePromoted(before, "node1", own, claim))
            .as("after release %d", release)
            .isFalse();
      }

      StoreView free = dcs.read();
      Lease expiring = former.grantLease(TIME_TO_LIVE);
      assertThat(former.takeLeaderKey("node2", expiring.id(), TimelineClaim.NONE)).isTrue();
      place.until(expiring.timeToLive().multipliedBy(3), () -> dcs.read().leader().isEmpty());
      assertThat(dcs.takeLeaderKeyToBePromoted(free, "node1", own, claim))
          .as("after a leader that has written no other key")
          .isFalse();

      expiring = former.grantLease(TIME_TO_LIVE);
      assertThat(former.takeLeaderKey("node2", expiring.id(), TimelineClaim.NONE)).isTrue();
      StoreView before = dcs.read();
      assertThat(former.writeSync(SyncState.of("node2", List.of(), 0, 0), "node2")).isPresent();
      place.until(expiring.timeToLive().multipliedBy(3), () -> dcs.read().leader().isEmpty());
      assertThat(dcs.takeLeaderKeyToBePromoted(before, "node1", own, claim))
          .as("after a change of sync")
          .isFalse();
      assertThat(dcs.takeLeaderKeyToBePromoted(dcs.read(), "node1", own, claim)).isTrue();
    });
  }

  @Test
  default void of_many_that_race_for_the_leader_key_one_gets_it() {
    at(place -> {
      int racers = 8;
      Mailbox<Optional<String>> ends = place.world().mailbox();
      TaskGroup race = place.world().group("race");
      for (int i = 0; i < racers; i++) {
        String name = "node" + i;
        var client = i % 2 == 0 ? place.dcs() : place.another();
        race.spawn(
            name,
            () -> {
              boolean won =
                  client.takeLeaderKey(
                      name, client.grantLease(LONG_LEASE).id(), TimelineClaim.NONE);
              ends.put(Optional.of(name).filter(each -> won));
            });
      }
      Optional<String> winner = Optional.empty();
      for (int i = 0; i < racers; i++) {
        Optional<String> end = ends.take(place.atMost(LIMIT.plus(SLACK))).orElseThrow();
        assertThat(winner.isPresent() && end.isPresent()).as("a second winner").isFalse();
        winner = winner.or(() -> end);
      }
      assertThat(winner).isPresent();
      assertThat(place.dcs().read().leader()).map(LeaderKey::name).isEqualTo(winner);
    });
  }

  @Test
  default void writes_of_a_leader_require_the_leader_key() {
    at(place -> {
      writesOfALeader(place, "node1", false);
      StoreView empty = place.dcs().read();
      assertThat(empty.status()).isEqualTo(ClusterStatus.UNKNOWN);
      assertThat(empty.failsafe()).isEmpty();
      assertThat(empty.timelines().history()).isEmpty();
      assertThat(empty.timelines().claim()).isEqualTo(TimelineClaim.NONE);
      assertThat(empty.sync()).isEqualTo(SyncState.ABSENT);

      place
          .dcs()
          .takeLeaderKey("node1", place.dcs().grantLease(LONG_LEASE).id(), TimelineClaim.NONE);
      writesOfALeader(place, "node2", false);
      writesOfALeader(place, "node1", true);
      StoreView view = place.another().read();
      assertThat(view.status().optime()).contains(new Lsn(4711));
      assertThat(view.failsafe()).isEqualTo(Map.of("node1", "http://node1:8008/patroni"));
      assertThat(view.timelines().history()).contains(HISTORY);
      assertThat(view.timelines().claim().timeline()).isEqualTo(7);
      assertThat(view.sync().isStandby("node2")).isTrue();

      assertThat(place.dcs().writeFailsafe(Map.of(), "node1")).isTrue();
      assertThat(place.dcs().read().failsafe()).isEmpty();
    });
  }

  /** Two timelines, the first with all optional fields. */
  List<HistoryLine> HISTORY =
      List.of(
          new HistoryLine(
              1,
              new Lsn(25_165_984),
              "no recovery target specified",
              Optional.of("2026-11-24T16:31:12.763918+00:00"),
              Optional.of("node2")),
          new HistoryLine(2, new Lsn(50_331_808), "", Optional.empty(), Optional.empty()));

  private static void writesOfALeader(Place place, String name, boolean done) {
    var dcs = place.dcs();
    assertThat(dcs.writeStatus(ClusterStatus.at(new Lsn(4711)), name)).isEqualTo(done);
    assertThat(dcs.writeFailsafe(Map.of("node1", "http://node1:8008/patroni"), name))
        .isEqualTo(done);
    assertThat(dcs.writeHistory(HISTORY, name)).isEqualTo(done);
    assertThat(dcs.claimTimeline(new TimelineClaim(7, 0), name)).isEqualTo(done);
    assertThat(dcs.writeSync(SyncState.of(name, List.of("node2"), 0, 0), name).isPresent())
        .isEqualTo(done);
  }

  @Test
  default void a_key_is_replaced_only_while_it_and_the_timeline_claim_are_unchanged() {
    at(place -> {
      Dcs dcs = place.dcs();
      Dcs other = place.another();
      LeaseId mine = dcs.grantLease(LONG_LEASE).id();
      LeaseId theirs = other.grantLease(LONG_LEASE).id();
      other.takeLeaderKey("node2", theirs, TimelineClaim.NONE);
      var first = dcs.read().leader().orElseThrow();
      other.moveLeaderKey("node2", theirs);
      assertThat(dcs.replaceLeaderKey(first, "node1", mine, TimelineClaim.NONE)).isFalse();
      var second = dcs.read().leader().orElseThrow();
      other.claimTimeline(new TimelineClaim(2, 0), "node2");
      assertThat(dcs.replaceLeaderKey(second, "node1", mine, TimelineClaim.NONE)).isFalse();
      TimelineClaim claim = dcs.read().timelines().claim();
      assertThat(dcs.replaceLeaderKey(second, "node1", mine, claim)).isTrue();
      assertThat(other.read().isLeader("node1")).isTrue();
    });
  }

  /** ZooKeeper's versions start again with each node, and Consul ignores an equal value. */
  @Test
  default void a_key_that_is_written_again_with_the_same_value_has_a_greater_revision() {
    at(place -> {
      Dcs dcs = place.dcs();
      LeaseId lease = dcs.grantLease(LONG_LEASE).id();
      dcs.takeLeaderKey("node1", lease, TimelineClaim.NONE);
      LeaderKey first = dcs.read().leader().orElseThrow();
      dcs.releaseLeaderKey("node1");
      long released = dcs.read().released();
      dcs.takeLeaderKey("node1", lease, TimelineClaim.NONE);
      LeaderKey second = dcs.read().leader().orElseThrow();
      assertThat(second.modRevision()).isGreaterThan(first.modRevision());
      assertThat(dcs.replaceLeaderKey(first, "node2", lease, TimelineClaim.NONE)).isFalse();
      dcs.moveLeaderKey("node1", lease);
      assertThat(dcs.read().leader().orElseThrow().modRevision())
          .isGreaterThan(second.modRevision());
      dcs.releaseLeaderKey("node1");
      assertThat(dcs.read().released()).isGreaterThan(released);
    });
  }

  /** As after a restart of the agent. */
  @Test
  default void another_client_with_the_same_name_moves_the_keys_to_its_own_lease() {
    at(place -> {
      LeaseId before = place.dcs().grantLease(LONG_LEASE).id();
      place.dcs().takeLeaderKey("node1", before, TimelineClaim.NONE);
      place.dcs().writeMember("node1", Map.of(), before);
      LeaseId after = place.another().grantLease(LONG_LEASE).id();
      assertThat(place.another().moveLeaderKey("node1", after)).isTrue();
      place.another().writeMember("node1", Map.of(), after);
      StoreView view = place.dcs().read();
      assertThat(view.leader()).map(LeaderKey::lease).contains(after);
      assertThat(view.member("node1")).map(Member::lease).contains(after);
    });
  }
}
