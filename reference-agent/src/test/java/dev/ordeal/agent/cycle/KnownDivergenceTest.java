package dev.ordeal.agent.cycle;

import static dev.ordeal.agent.policy.model.WalComparison.CONTINUES;
import static dev.ordeal.agent.policy.model.WalComparison.DIVERGED;
import static dev.ordeal.agent.policy.model.WalComparison.DUPLICATE_TIMELINE;
import static dev.ordeal.agent.policy.model.WalComparison.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.TimelineClaim;
import dev.ordeal.agent.policy.model.WalComparison;
import dev.ordeal.names.Lsn;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class KnownDivergenceTest {
  private static final Server.Wal WITHOUT_TIMELINE =
      new Server.Wal(
          Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(new Lsn(100)));
  private static final Server.Wal STOPPED =
      new Server.Wal(Optional.of(1), Optional.of(new Lsn(40)), Optional.empty(), Optional.empty());

  private final KnownDivergence divergence = new KnownDivergence();
  private Optional<StoreView> store = Optional.empty();

  private static Server.Wal wal(int timeline, long replayed) {
    Optional<Lsn> position = Optional.of(new Lsn(replayed));
    return new Server.Wal(Optional.of(timeline), position, position, position);
  }

  private boolean holds(WalComparison comparison, Server.Wal wal) {
    return divergence.holds(comparison, wal, store);
  }

  private void timelineEndedAt(int timeline, long position) {
    var line = new HistoryLine(timeline, new Lsn(position), "", Optional.empty(), Optional.empty());
    store =
        Optional.of(
            new StoreView(
                Optional.empty(),
                new TreeMap<>(),
                StoreView.EMPTY.configuration(),
                Optional.empty(),
                Optional.empty(),
                new StoreView.Timelines(Optional.of(List.of(line)), TimelineClaim.NONE),
                0,
                StoreView.EMPTY.status(),
                SyncState.ABSENT,
                Map.of()));
  }

  @Test
  void it_stands_between_two_comparisons_while_the_replay_goes_on() {
    assertThat(holds(UNKNOWN, wal(2, 100))).isFalse();
    assertThat(holds(DIVERGED, wal(2, 100))).isTrue();
    assertThat(holds(UNKNOWN, wal(2, 100))).isTrue();
    assertThat(holds(UNKNOWN, wal(2, 150))).isTrue();
  }

  @Test
  void it_stands_while_the_timeline_is_unknown_and_after_a_restart() {
    holds(DIVERGED, wal(2, 100));

    assertThat(holds(UNKNOWN, WITHOUT_TIMELINE)).isTrue();
    assertThat(holds(UNKNOWN, STOPPED)).isTrue();
    assertThat(holds(UNKNOWN, wal(2, 80))).isTrue();
  }

  @Test
  void the_history_applies_to_the_last_known_position_while_the_timeline_is_unknown() {
    holds(UNKNOWN, wal(2, 100));

    timelineEndedAt(2, 100);
    assertThat(holds(UNKNOWN, WITHOUT_TIMELINE)).isFalse();
    timelineEndedAt(2, 99);
    assertThat(holds(UNKNOWN, WITHOUT_TIMELINE)).isTrue();
    assertThat(holds(UNKNOWN, wal(3, 120))).isFalse();
  }

  @Test
  void a_rewind_ends_it() {
    holds(DIVERGED, wal(2, 100));
    holds(DIVERGED, STOPPED);

    assertThat(holds(UNKNOWN, wal(3, 100))).isFalse();
  }

  @Test
  void a_server_that_starts_unrepaired_is_diverged_before_its_first_comparison() {
    holds(UNKNOWN, wal(1, 50));
    divergence.startsUnrepaired();

    assertThat(holds(UNKNOWN, STOPPED)).isTrue();
    assertThat(holds(UNKNOWN, wal(2, 150))).isTrue();
    assertThat(holds(CONTINUES, wal(2, 150))).isFalse();
  }

  @Test
  void a_leader_that_continues_the_wal_ends_it() {
    holds(DIVERGED, wal(2, 100));

    assertThat(holds(CONTINUES, wal(2, 100))).isFalse();
    assertThat(holds(UNKNOWN, wal(2, 100))).isFalse();
  }

  @Test
  void a_duplicate_timeline_stands_until_the_next_comparison() {
    holds(DUPLICATE_TIMELINE, wal(2, 150));
    holds(UNKNOWN, STOPPED);

    assertThat(holds(UNKNOWN, wal(2, 80))).isTrue();
    assertThat(holds(CONTINUES, wal(2, 400))).isFalse();
  }
}
