package dev.ordeal.contracts.dcs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.agent.policy.model.Ballot;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.TimelineClaim;
import dev.ordeal.names.Lsn;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The requests of a fast failover. */
public interface BallotContract extends StoreFixture {

  Ballot.Vote VOTE = new Ballot.Vote(1, new Lsn(1L << 40), 2);

  @Test
  default void a_vote_counts_only_for_the_ballot_that_was_read() {
    at(place -> {
      Dcs dcs = place.dcs();
      LeaderKey leader = withBallot(dcs).leader().orElseThrow();
      Ballot first = dcs.read().ballot().orElseThrow();
      assertThat(dcs.openBallot(leader)).isFalse();
      assertThat(dcs.vote(first, "node2", VOTE, leader)).isTrue();
      dcs.closeBallot(first);
      assertThat(dcs.read().ballot()).as("with a vote that was not deleted").isEmpty();
      assertThat(dcs.vote(first, "node2", VOTE, leader)).isFalse();
      assertThat(dcs.openBallot(leader)).isTrue();
      assertThat(dcs.vote(first, "node2", VOTE, leader)).isFalse();

      assertThat(dcs.vote(dcs.read().ballot().orElseThrow(), "node3", VOTE, leader)).isTrue();

      assertThat(dcs.read().ballot().orElseThrow().votes()).isEqualTo(Map.of("node3", VOTE));
    });
  }

  @Test
  default void a_takeover_changes_four_keys_at_once_and_only_if_none_has_changed() {
    at(place -> {
      Dcs dcs = place.dcs();
      LeaseId lease = place.another().grantLease(LONG_LEASE).id();
      List<Consumer<StoreView>> changes =
          List.of(
              seen -> dcs.moveLeaderKey("node1", seen.leader().orElseThrow().lease()),
              seen -> {
                dcs.closeBallot(seen.ballot().orElseThrow());
                dcs.openBallot(seen.leader().orElseThrow());
              },
              seen ->
                  dcs.writeSync(
                      SyncState.of("node1", Set.of("node2"), 0, seen.sync().revision()), "node1"),
              seen -> dcs.claimTimeline(seen.timelines().claim(), "node1"),
              _ -> dcs.writeConfiguration(Map.of("pause", true)));
      withBallot(dcs);
      for (Consumer<StoreView> change : changes) {
        StoreView seen = dcs.read();
        change.accept(seen);
        assertThat(takesOver(place, seen, lease)).isFalse();
      }

      assertThat(takesOver(place, dcs.read(), lease)).isTrue();

      StoreView after = dcs.read();
      assertThat(after.leader()).contains(new LeaderKey("node2", lease, after.sync().revision()));
      assertThat(after.sync())
          .isEqualTo(SyncState.of("node2", List.of("node1", "node3"), 1, after.sync().revision()));
      assertThat(after.timelines().claim().timeline()).isEqualTo(2);
      assertThat(after.ballot()).isEmpty();
    });
  }

  private static StoreView withBallot(Dcs dcs) {
    dcs.takeLeaderKey("node1", dcs.grantLease(LONG_LEASE).id(), TimelineClaim.NONE);
    assertThat(dcs.openBallot(dcs.read().leader().orElseThrow())).isTrue();
    return dcs.read();
  }

  private static boolean takesOver(Place place, StoreView seen, LeaseId lease) {
    return place
        .another()
        .takeOver(
            seen,
            "node2",
            lease,
            new TimelineClaim(2, seen.timelines().claim().revision()),
            SyncState.of("node2", List.of("node1", "node3"), 1, 0));
  }
}
