package dev.ordeal.agent.policy.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.Tags;
import dev.ordeal.names.Lsn;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Elections among three replicas, after timeline 1 ended at 2000 and timeline 2 at 4000. */
class DivergedElectionTest {
  private record Wal(int timeline, long end) {}

  /** {@code max_timelines_history} has removed the lines before {@code oldestLine}. */
  private static Seen view(int oldestLine, Wal mine, Wal second, Wal third) {
    return Seen.replica()
        .noLeader()
        .released()
        .history(
            IntStream.rangeClosed(oldestLine, 2)
                .mapToObj(DivergedElectionTest::endOf)
                .toArray(HistoryLine[]::new))
        .timeline(mine.timeline())
        .at(mine.end())
        .referenceAgent("node2")
        .referenceAgent("node3")
        .answersOn(second.timeline(), "node2", second.end(), Tags.NONE)
        .answersOn(third.timeline(), "node3", third.end(), Tags.NONE);
  }

  private static HistoryLine endOf(int timeline) {
    return new HistoryLine(
        timeline, new Lsn(2000L * timeline), "", Optional.empty(), Optional.empty());
  }

  private static List<Wal> candidates(int oldestLine, Wal... nodes) {
    List<Wal> candidates = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      Seen seen = view(oldestLine, nodes[i], nodes[(i + 1) % 3], nodes[(i + 2) % 3]);
      if (Election.objection(seen.now()).isEmpty()) {
        candidates.add(nodes[i]);
      }
    }
    return candidates;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void the_replicas_never_all_wait_for_each_other(int oldestLine) {
    List<Wal> all = new ArrayList<>();
    for (int timeline = 1; timeline <= 4; timeline++) {
      for (long end = 2000; end <= 7000; end += 1000) {
        all.add(new Wal(timeline, end));
      }
    }
    for (int i = 0; i < all.size(); i++) {
      for (int j = 0; j <= i; j++) {
        for (int k = 0; k <= j; k++) {
          Wal[] nodes = {all.get(i), all.get(j), all.get(k)};
          assertThat(candidates(oldestLine, nodes)).as("among %s", List.of(nodes)).isNotEmpty();
        }
      }
    }
  }

  @Test
  void the_current_timeline_wins_over_two_longer_abandoned_ones() {
    var current = new Wal(3, 5000);

    assertThat(candidates(1, new Wal(1, 6000), new Wal(2, 7000), current)).containsExactly(current);
  }

  @Test
  void a_former_leader_does_not_hand_over_to_a_diverged_replica_that_waits_for_it() {
    Seen seen =
        view(1, new Wal(3, 5000), new Wal(2, 7000), new Wal(3, 5000))
            .failoverRequest(Optional.of("node1"), Optional.empty());

    assertThat(Election.objection(seen.now())).as("node3 can win").isPresent();
    assertThat(Election.objection(seen.silent("node3").now())).isEmpty();
  }
}
