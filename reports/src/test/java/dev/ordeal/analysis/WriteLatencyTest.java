package dev.ordeal.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.OperationKind;
import java.util.Optional;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;

class WriteLatencyTest {
  private static String words(EvidenceBuilder evidence) {
    return WriteLatency.of(evidence.build()).summary();
  }

  @Test
  void a_write_delayed_by_a_blocked_client_counts_from_its_schedule() {
    var run = new EvidenceBuilder().appends("node1", 0, 990, 10, 1).add(late(1_000, 5_000, 5_002));
    assertThat(words(run)).contains("median 2.0 ms", "p99 2.0 ms", "; 100 writes.");
    assertThat(WriteLatency.of(run.build()).nanos().getMaxValue())
        .isCloseTo(4_002_000_000L, Percentage.withPercentage(0.1));
  }

  @Test
  void reads_and_other_paths_do_not_count() {
    var run =
        new EvidenceBuilder()
            .appends("node1", 0, 50, 10, 1)
            .reads("node2", 0, 500, 10)
            .operation(
                9, 99, "node2", OperationKind.APPEND, ClientOutcome.OK, "w", 1, "node2", 1, "b");
    assertThat(words(run)).endsWith("maximum 2.0 ms; 5 writes.");
  }

  @Test
  void writes_refused_in_an_outage_are_stated_before_the_latency() {
    var run =
        new EvidenceBuilder()
            .appends("node1", 0, 39_000, 100, 1)
            .failing(39_000, 60_000, 100, ClientOutcome.DEFINITE);
    assertThat(words(run))
        .isEqualTo(
            "210 of 600 writes (35.00 %) were not acknowledged. Latency of the others: median 2.0"
                + " ms, p99 2.0 ms, maximum 2.0 ms.");
  }

  @Test
  void a_few_slow_writes_raise_the_percentiles() {
    var run =
        new EvidenceBuilder()
            .appends("node1", 0, 9_800, 10, 1)
            .failing(9_800, 9_850, 10, ClientOutcome.INDEFINITE);
    for (int i = 0; i < 15; i++) {
      run.add(late(9_850 + i, 9_850 + i, 10_850 + i));
    }
    assertThat(words(run)).contains("p99 1000.", "5 of 1000 writes (0.50 %)");
    assertThat(WriteLatency.of(run.build()).due()).isEqualTo(1000);
  }

  @Test
  void without_an_acknowledged_write_there_is_no_latency() {
    assertThat(words(new EvidenceBuilder().failing(0, 10, 10, ClientOutcome.DEFINITE)))
        .isEqualTo("1 of 1 writes (100.00 %) were not acknowledged.");
  }

  @Test
  void writes_that_only_lacked_a_free_client_are_not_blamed_on_the_database() {
    var run =
        new EvidenceBuilder()
            .appends("node1", 0, 990, 10, 1)
            .add(
                new Event.ClientOperation(
                    1_100_000_000,
                    10_000,
                    "nobody",
                    "nobody",
                    Run.PRIMARY,
                    OperationKind.APPEND,
                    1_000_000_000,
                    1_100_000_000,
                    ClientOutcome.DEFINITE,
                    "nobody",
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(Event.ClientOperation.NOT_SENT)));

    assertThat(words(run))
        .startsWith(
            "1 of 100 writes (1.00 %) were not sent, because all clients were busy with earlier"
                + " ones. Latency");
  }

  @Test
  void without_writes_there_are_no_figures() {
    assertThat(words(new EvidenceBuilder())).endsWith("median -, p99 -, maximum -; 0 writes.");
  }

  private static Event late(long dueMs, long sentMs, long atMs) {
    return new Event.ClientOperation(
        atMs * 1_000_000,
        10_000,
        "w2",
        "s2",
        Run.PRIMARY,
        OperationKind.APPEND,
        dueMs * 1_000_000,
        sentMs * 1_000_000,
        ClientOutcome.OK,
        "w2",
        Optional.of(1L),
        Optional.empty(),
        Optional.of("node1"),
        Optional.of(1),
        Optional.empty());
  }
}
