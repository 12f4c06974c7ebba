package dev.ordeal.checks;

import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.Range;
import org.junit.jupiter.api.Test;

class UnfinishedReplayTest {
  private static final Check NONE_LOST = new AcknowledgedWritesLost(0, 0);

  private static EvidenceBuilder endsAs(String role, long lastRow) {
    return new EvidenceBuilder()
        .leader(1, "node1")
        .appends("node1", 0, 5_000, 10, 1)
        .leader(6_000, "node2")
        .server("node2", 0, 7_000, "REPLICA", 1, false)
        .server("node2", 7_000, 9_000, role, 1, false)
        .rows(9_000, "node2", "w1", new Range(0, lastRow))
        .ended(9_000);
  }

  @Test
  void only_a_server_that_has_left_recovery_proves_a_loss() {
    Runs.cannotSay(NONE_LOST, endsAs("REPLICA", 3_000), "node2 was still in recovery");
    Runs.fails(NONE_LOST, endsAs("PRIMARY", 3_000), "199 acknowledged writes are missing");
    Runs.passes(NONE_LOST, endsAs("PRIMARY", 5_000));
  }
}
