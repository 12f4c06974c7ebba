package dev.ordeal.contracts.dcs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.agent.policy.model.ClusterStatus;
import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.TimelineClaim;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.TaskGroup;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The leader key: acquisition, release, handover, and the writes that require it. */
public interface LeaderKeyContract extends StoreFixture {
  @Test
  default void the_leader_key_is_taken_once_and_given_back_by_its_owner_alone() {
    at(place -> {
      long lease = place.dcs().grantLease(TIME_TO_LIVE);
      assertThat(place.dcs().takeLeaderKey("node1", lease, TimelineClaim.NONE)).isTrue();
      assertThat(place.dcs().takeLeaderKey("node1", lease, TimelineClaim.NONE)).isFalse();
      assertThat(
              place
                  .another()
                  .takeLeaderKey(
                      "node2", place.another().grantLease(TIME_TO_LIVE), TimelineClaim.NONE))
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
      assertThat(free.released()).isGreaterThan(key.modRevision());
    });
  }

  /** Otherwise a delayed request could succeed after a leader that its sender has never seen. */
  @Test
  default void a_free_key_is_not_taken_by_an_agent_that_has_missed_a_promotion() {
    at(place -> {
      Dcs dcs = place.dcs();
      Dcs other = place.another();
      long otherLease = other.grantLease(TIME_TO_LIVE);
      TimelineClaim second = new TimelineClaim(2, 0);
      assertThat(other.takeLeaderKeyToBePromoted("node2", otherLease, second)).isTrue();
      StoreView led = dcs.read();
      assertThat(led.timelines().claim().timeline()).isEqualTo(2);
      assertThat(led.leader())
          .as("claimed with the key")
          .contains(new LeaderKey("node2", otherLease, led.timelines().claim().revision()));
      assertThat(other.releaseLeaderKey("node2")).isTrue();
      long ownLease = dcs.grantLease(TIME_TO_LIVE);
      assertThat(dcs.takeLeaderKey("node1", ownLease, TimelineClaim.NONE)).isFalse();
      assertThat(dcs.takeLeaderKeyToBePromoted("node1", ownLease, second)).isFalse();
      assertThat(dcs.read().leader()).isEmpty();
      assertThat(dcs.takeLeaderKey("node1", ownLease, dcs.read().timelines().claim())).isTrue();
    });
  }

  @Test
  default void the_leader_key_is_handed_to_a_member_under_its_lease_unless_it_was_written_since() {
    at(place -> {
      Dcs dcs = place.dcs();
      long ownLease = dcs.grantLease(TIME_TO_LIVE);
      long otherLease = place.another().grantLease(TIME_TO_LIVE);
      ClusterStatus status = ClusterStatus.at(new Lsn(4711));
      dcs.takeLeaderKey("node1", ownLease, TimelineClaim.NONE);
      place.another().writeMember("node2", Map.of("state", "running"), otherLease);
      StoreView before = dcs.read();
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
      long ownLease = dcs.grantLease(TIME_TO_LIVE);
      dcs.takeLeaderKey("node1", ownLease, TimelineClaim.NONE);
      place.another().writeMember("node2", Map.of("state", "running"), ownLease);
      StoreView before = dcs.read();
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
                      name, client.grantLease(TIME_TO_LIVE.multipliedBy(5)), TimelineClaim.NONE);
              ends.put(Optional.of(name).filter(each -> won));
            });
      }
      Optional<String> winner = Optional.empty();
      for (int i = 0; i < racers; i++) {
        Optional<String> end = ends.take(LIMIT.plus(SLACK)).orElseThrow();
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
          .takeLeaderKey(
              "node1", place.dcs().grantLease(TIME_TO_LIVE.multipliedBy(5)), TimelineClaim.NONE);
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
      long mine = dcs.grantLease(TIME_TO_LIVE.multipliedBy(5));
      long theirs = other.grantLease(TIME_TO_LIVE.multipliedBy(5));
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
}
