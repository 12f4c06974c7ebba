package dev.ordeal.agent.postgres.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.WalComparison;
import dev.ordeal.names.Lsn;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The leader is on timeline 3, which began at 0/2000. */
class TimelineForkTest {
  private static final List<HistoryLine> HISTORY =
      TimelineFork.parse("1\t0/1000\tno recovery target specified\n\n2\t0/2000\tno reason\n");

  private static WalComparison fit(int timeline, String end, boolean formerPrimary) {
    return fit(timeline, Optional.empty(), Lsn.parse(end), formerPrimary, HISTORY);
  }

  private static WalComparison startedAt(String begin, int timeline) {
    return fit(timeline, Optional.of(Lsn.parse(begin)), Lsn.parse(begin), false, HISTORY);
  }

  private static WalComparison fit(
      int timeline,
      Optional<Lsn> begin,
      Lsn end,
      boolean formerPrimary,
      List<HistoryLine> history) {
    return TimelineFork.compare(
        new TimelineFork.Here(timeline, begin, end, formerPrimary, false),
        new TimelineFork.There(3, true, history));
  }

  private static WalComparison written(int timeline, boolean leaderIsPrimary) {
    return TimelineFork.compare(
        new TimelineFork.Here(
            timeline, Optional.of(Lsn.parse("0/2000")), Lsn.parse("0/2100"), true, true),
        new TimelineFork.There(3, leaderIsPrimary, HISTORY));
  }

  @Test
  void a_history_file_is_read() {
    assertThat(HISTORY).extracting(HistoryLine::timeline).containsExactly(1, 2);
    assertThat(HISTORY)
        .extracting(HistoryLine::at)
        .containsExactly(Lsn.parse("0/1000"), Lsn.parse("0/2000"));
  }

  @Test
  void the_same_timeline_is_no_fork_unless_it_started_at_another_position() {
    assertThat(fit(3, "0/9999", false)).isEqualTo(WalComparison.CONTINUES);
    assertThat(startedAt("0/2000", 3)).isEqualTo(WalComparison.CONTINUES);
    assertThat(startedAt("0/1F00", 3)).isEqualTo(WalComparison.DUPLICATE_TIMELINE);
  }

  @Test
  void the_wal_diverges_at_the_lowest_later_position_of_a_history() {
    List<HistoryLine> history = TimelineFork.parse("1 0/5\n2 0/3");
    assertThat(fit(1, Optional.empty(), new Lsn(3), false, history))
        .isEqualTo(WalComparison.CONTINUES);
    assertThat(fit(1, Optional.empty(), new Lsn(4), false, history))
        .isEqualTo(WalComparison.DIVERGED);
  }

  @ParameterizedTest
  @CsvSource({
    "1, '', 3, 1 0/3;2 0/5, false",
    "1, '', 3, 1 0/5;2 0/3, true",
    "2, 1 0/5, 3, 1 0/5;2 0/3, false",
    "2, 1 0/5, 4, 1 0/5;3 0/3, true",
    "2, 1 0/2, 4, 1 0/5;3 0/3, false",
    "3, 1 0/5;2 0/3, 4, 1 0/6, true",
    "3, 1 0/5;2 0/3, 4, 1 0/5;2 0/3;3 0/4, false"
  })
  void only_a_lower_position_after_the_common_timelines_misleads_pg_rewind(
      int target, String here, int source, String there, boolean misled) {
    var leader = new TimelineFork.There(source, true, TimelineFork.parse(there.replace(';', '\n')));
    assertThat(
            TimelineFork.misleadsRewind(
                target, TimelineFork.parse(here.replace(';', '\n')), leader))
        .isEqualTo(misled);
  }

  @Test
  void a_timeline_has_one_writer() {
    assertThat(written(3, true)).isEqualTo(WalComparison.DUPLICATE_TIMELINE);
    assertThat(written(3, false)).as("not promoted yet").isEqualTo(WalComparison.CONTINUES);
  }

  @Test
  void a_standby_on_an_older_timeline_proves_nothing() {
    assertThat(written(4, false)).isEqualTo(WalComparison.UNKNOWN);
  }

  @Test
  void a_later_timeline_is_a_fork() {
    assertThat(fit(4, "0/1", false)).isEqualTo(WalComparison.DIVERGED);
  }

  @Test
  void a_replica_has_diverged_if_it_replayed_beyond_the_fork() {
    assertThat(fit(2, "0/2000", false)).isEqualTo(WalComparison.CONTINUES);
    assertThat(fit(2, "0/2001", false)).isEqualTo(WalComparison.DIVERGED);
  }

  @Test
  void an_older_timeline_that_started_at_another_position_is_a_fork() {
    assertThat(startedAt("0/1000", 2)).isEqualTo(WalComparison.CONTINUES);
    assertThat(startedAt("0/0F00", 2)).isEqualTo(WalComparison.DIVERGED);
  }

  @Test
  void a_former_primary_has_diverged_unless_its_shutdown_checkpoint_is_before_the_fork() {
    assertThat(fit(2, "0/1F88", true)).isEqualTo(WalComparison.CONTINUES);
    assertThat(fit(2, "0/2000", true)).isEqualTo(WalComparison.DIVERGED);
  }

  @Test
  void a_crashed_primary_counts_as_beyond_any_fork() {
    assertThat(fit(2, Optional.empty(), new Lsn(-1), false, HISTORY))
        .isEqualTo(WalComparison.DIVERGED);
  }

  @Test
  void a_timeline_unknown_to_the_leader_is_a_fork() {
    assertThat(fit(1, Optional.empty(), new Lsn(1), false, HISTORY.subList(1, 2)))
        .isEqualTo(WalComparison.DIVERGED);
  }
}
