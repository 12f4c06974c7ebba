package dev.ordeal.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.Range;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The number of a write is its time in milliseconds. */
class ChangesSkippedTest {
  private static final Check NONE = new ChangesSkipped(0);
  private static final long MS = 1_000_000;
  private static final Range[] WITH_GAP = {new Range(0, 9_949), new Range(13_400, 19_990)};

  private static EvidenceBuilder consuming(EvidenceBuilder run, long fromMs, Range... received) {
    return run.add(new Event.ConsumerState(fromMs * MS, "feed", Optional.empty()))
        .add(new Event.ChangesReceived(19_990 * MS, "feed", "w1", List.of(received)));
  }

  @Test
  void a_gap_before_received_writes_is_broken() {
    Runs.fails(NONE, consuming(Runs.failover(), 0, WITH_GAP), "slot feed", "skipped 5");
    assertThat(Runs.figure(NONE, consuming(Runs.failover(), 0, WITH_GAP), "changes skipped"))
        .isEqualTo(5);
  }

  @Test
  void writes_before_a_last_read_that_found_nothing_are_skipped() {
    Runs.fails(NONE, idleAt(19_900, new Range(0, 9_990)), "slot feed", "skipped");
    Runs.passes(NONE, idleAt(13_000, new Range(0, 9_990)));
    Runs.passes(NONE, idleAt(19_900, new Range(0, 19_990)));
  }

  private static EvidenceBuilder idleAt(long askedMs, Range received) {
    return consuming(Runs.failover(), 0, received)
        .add(new Event.ConsumerIdle(19_990 * MS, "feed", askedMs * MS));
  }

  @Test
  void lost_unread_and_earlier_writes_are_not_skipped() {
    Runs.passes(
        NONE, consuming(Runs.withoutRows().rows(19_990, "node2", "w1", WITH_GAP), 0, WITH_GAP));
    Runs.passes(NONE, consuming(Runs.failover(), 0, new Range(0, 9_000)));
    Runs.passes(NONE, consuming(Runs.failover(), 5_000, new Range(4_900, 19_990)));
  }

  @Test
  void a_consumer_without_changes_proves_nothing() {
    Runs.cannotSay(NONE, Runs.failover(), "could never read");
    Runs.cannotSay(NONE, consuming(Runs.failover(), 0), "received none");
  }
}
