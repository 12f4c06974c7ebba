package dev.ordeal.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.evidence.Sensor;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WritesMisroutedTest {
  private static final Check NONE = new WritesMisrouted(0);

  @Test
  void writes_to_the_holder_of_the_key_pass() {
    Runs.passes(NONE, Runs.failover());
  }

  @Test
  void a_write_served_by_another_node_fails() {
    var run = Runs.failover().appends("node3", 17_000, 17_050, 10, 2);
    Runs.fails(NONE, run, "node3 served 5 writes");
    assertThat(Runs.witnessNodes(NONE, run)).containsExactly("node3");
    Runs.passes(new WritesMisrouted(5), run);
  }

  @Test
  void a_write_just_before_the_watch_reported_the_new_holder_is_inconclusive() {
    Runs.cannotSay(
        NONE, Runs.failover().appends("node2", 12_200, 12_250, 10, 2), "5 writes were served");
    Runs.fails(NONE, Runs.failover().appends("node3", 12_200, 12_250, 10, 2), "node3 served 5");
    Runs.fails(NONE, Runs.failover().appends("node2", 11_000, 11_050, 10, 2), "node2 served 5");
  }

  private static EvidenceBuilder refusedAsReadOnly(long atMs) {
    long at = atMs * 1_000_000;
    return Runs.failover()
        .add(
            new Event.ClientOperation(
                at,
                0,
                "p",
                "s",
                Event.PRIMARY,
                OperationKind.APPEND,
                at,
                at,
                ClientOutcome.DEFINITE,
                "w2",
                Optional.of(1L),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of("25006")));
  }

  @Test
  void a_write_sent_to_a_standby_fails_only_before_the_first_fault() {
    Runs.fails(NONE, refusedAsReadOnly(6_000), "sent 1 writes to standbys before any fault");
    Runs.passes(new WritesMisrouted(1), refusedAsReadOnly(6_000));
    Runs.passes(NONE, refusedAsReadOnly(16_000));
  }

  @Test
  void without_a_watch_the_check_is_inconclusive() {
    Runs.cannotSay(NONE, Runs.withoutWatch(), "not watched");
  }

  @Test
  void a_write_from_an_unknown_node_is_inconclusive() {
    Runs.cannotSay(
        NONE,
        Runs.failover()
            .operation(
                17_000, 2, "primary", OperationKind.APPEND, ClientOutcome.OK, "w1", 1, "", 0, "s"),
        "unknown which node served 1 of the acknowledged writes");
  }

  @Test
  void too_few_writes_are_inconclusive() {
    Runs.cannotSay(
        NONE,
        new EvidenceBuilder()
            .sensor(0, Sensor.LEADER_KEY, "store", 0)
            .leader(0, "node1")
            .appends("node1", 10, 100, 10, 1)
            .ended(200),
        "at least 100 are needed");
  }
}
