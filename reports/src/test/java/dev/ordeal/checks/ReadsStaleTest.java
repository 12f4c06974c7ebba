package dev.ordeal.checks;

import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.evidence.Range;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The number of a write is the millisecond in which it was sent. */
class ReadsStaleTest {
  private static final Check ONE_SECOND = new ReadsStale(Duration.ofSeconds(1));

  private static EvidenceBuilder reading(EvidenceBuilder run, long atMs, long number) {
    return run.reads("node3", 0, 5_000, 10)
        .operation(
            atMs,
            2,
            Event.REPLICAS,
            OperationKind.READ_LATEST,
            ClientOutcome.OK,
            "w1",
            number,
            "node3",
            1,
            "late");
  }

  @Test
  void a_read_may_lack_recent_writes() {
    Runs.passes(ONE_SECOND, reading(Runs.failover(), 8_000, 7_100));
  }

  @Test
  void a_read_that_lacks_an_old_write_breaks_it() {
    Runs.fails(ONE_SECOND, reading(Runs.failover(), 8_000, 6_000), "node3");
  }

  @Test
  void the_latest_row_is_not_stale_while_writes_are_out() {
    Runs.passes(ONE_SECOND, reading(Runs.failover(), 13_000, 9_990));
  }

  @Test
  void writes_that_the_failover_lost_do_not_count() {
    EvidenceBuilder run =
        Runs.withoutRows()
            .rows(19_990, "node2", "w1", new Range(0, 9_000), new Range(13_400, 19_990));
    Runs.passes(ONE_SECOND, reading(run, 13_000, 9_000));
  }

  @Test
  void it_is_inconclusive_without_the_final_rows_or_enough_reads() {
    Runs.cannotSay(ONE_SECOND, reading(Runs.withoutRows(), 13_000, 9_000), "unknown whether");
    Runs.cannotSay(ONE_SECOND, Runs.failover(), "at least 100");
  }
}
