package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.Judge;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.checks.WritesOut;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.Phase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** In these runs node1 loses power at 10 s, and the step that expects another leader succeeds. */
class PriorFailoverTest {
  private static EvidenceBuilder run(long commitsUntilMs, long keyLostMs) {
    return new EvidenceBuilder()
        .leader(1, "node1")
        .phase(5_000, Phase.FAULTS)
        .commits("node1", 0, commitsUntilMs, CommitResult.COMMITTED, 1)
        .commits("node1", commitsUntilMs, 12_000, CommitResult.REFUSED, 1)
        .fault(10_000, 14_000, 1, "power-off", "node1")
        .leader(keyLostMs, "")
        .leader(12_000, "node2")
        .appends("node1", 0, commitsUntilMs, 50, 1)
        .failing(commitsUntilMs, 12_000, 50, ClientOutcome.DEFINITE)
        .appends("node2", 12_000, 15_000, 50, 2)
        .add(new Event.StepStarted(10_000_000_000L, 1, "expect leader", "expect"))
        .add(new Event.StepEnded(12_000_000_000L, 1, true, ""))
        .ended(15_000);
  }

  private static List<Verdict> verdicts(EvidenceBuilder run) {
    return Judge.judge(
        List.of(new StepsCompleted(), new WritesOut(Duration.ofSeconds(3))), run.build());
  }

  @Test
  void a_key_or_commits_that_ended_before_the_fault_make_the_run_inconclusive() {
    for (EvidenceBuilder run : List.of(run(10_000, 9_500), run(8_000, 11_000))) {
      assertThat(verdicts(run))
          .allSatisfy(verdict -> {
            assertThat(verdict.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
            assertThat(verdict.words()).contains("before the first fault");
          });
    }
  }

  @Test
  void a_failover_after_the_fault_counts() {
    assertThat(Judge.overall(verdicts(run(10_000, 11_000)))).isEqualTo(Outcome.PASS);
  }

  @Test
  void a_failover_that_a_command_of_the_scenario_may_have_caused_counts() {
    var command =
        new Event.CommandEnded(
            8_000_000_000L, 7_000_000_000L, "node1", "pg_ctl stop", Optional.of(0), "");

    // Writes are out for 4 s, of which 2 s are before the fault.
    List<Verdict> verdicts =
        Judge.judge(
            List.of(new StepsCompleted(), new WritesOut(Duration.ofSeconds(5))),
            run(8_000, 9_500).add(command).build());

    assertThat(Judge.overall(verdicts)).isEqualTo(Outcome.PASS);
  }
}
