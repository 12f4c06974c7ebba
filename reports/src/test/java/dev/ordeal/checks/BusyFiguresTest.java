package dev.ordeal.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.WalRate;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Event.RecoverySample.Work;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.Reach;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BusyFiguresTest {
  private static final long MILLISECOND = 1_000_000;

  @Test
  void recovery_counts_on_the_next_primary_and_replay_only_after_the_detection() {
    EvidenceBuilder run = Runs.failover();
    recovering(run, "node2", 9_000, 10_500, Work.CRASH_RECOVERY);
    recovering(run, "node2", 11_000, 12_800, Work.REPLAY);
    recovering(run, "node3", 10_000, 13_000, Work.REPLAY);
    var check = new WritesOut(Duration.ofSeconds(5));
    assertThat(Runs.figure(check, run, "crash recovery")).isBetween(0.49, 0.5);
    assertThat(Runs.figure(check, run, "replay")).isEqualTo(0.8);
  }

  @Test
  void the_wal_rate_is_that_of_the_primary_before_the_first_fault() {
    EvidenceBuilder run = Runs.failover().add(sample(1_000, "PRIMARY", "0/1000"));
    assertThat(WalRate.of(Run.of(run.build()))).isEmpty();
    run.add(sample(3_000, "PRIMARY", "0/3000"))
        .add(sample(4_000, "REPLICA", "0/1"))
        .add(sample(11_000, "PRIMARY", "1/0"));
    assertThat(WalRate.of(Run.of(run.build()))).hasValue(0x1000);
  }

  private static void recovering(
      EvidenceBuilder run, String node, long fromMs, long toMs, Work work) {
    Runs.unanswered(run, node, fromMs, toMs + 1, Reach.FAILED);
    for (long at = fromMs; at <= toMs; at += 100) {
      run.add(new Event.RecoverySample(at * MILLISECOND, node, work));
    }
  }

  private static Event sample(long atMs, String role, String lsn) {
    return new Event.ServerSample(
        atMs * MILLISECOND,
        atMs * MILLISECOND,
        "node1",
        Reach.ANSWERED,
        Optional.of(role),
        Optional.of(1),
        Optional.of(lsn),
        Optional.of(false));
  }
}
