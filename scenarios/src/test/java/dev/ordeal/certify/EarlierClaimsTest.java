package dev.ordeal.certify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.analysis.Run;
import dev.ordeal.checks.Check;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Runs;
import dev.ordeal.checks.WritesOut;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.evidence.Phase;
import dev.ordeal.evidence.SafetyFact;
import dev.ordeal.safety.Found;
import dev.ordeal.safety.Safety;
import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

/** A true claim of a certificate is no contradiction, although the checks now state more. */
class EarlierClaimsTest {

  @Test
  void a_fact_that_is_stated_as_unknown_may_have_been_observed() {
    Safety unknown = Safety.of(Runs.failover().mark(14_000, 2, "kill", FaultMark.FAILED).build());
    Safety observed = Safety.of(Runs.failover().refused(14_000, 2, "switchover").build());

    assertThat(CertifiedEvidence.unfounded(unknown, observed)).isEmpty();
    assertThat(CertifiedEvidence.unfounded(observed, unknown)).contains(SafetyFact.values());
  }

  @Test
  void an_outage_may_be_stated_from_the_first_fault_on() {
    Run run =
        Run.of(
            new EvidenceBuilder()
                .phase(5_000, Phase.FAULTS)
                .appends("node1", 0, 6_010, 10, 1)
                .failing(6_010, 9_000, 10, ClientOutcome.DEFINITE)
                .appends("node1", 9_000, 12_000, 10, 1)
                .fault(8_000, 11_000, 1, "kill", "node2")
                .ended(12_000)
                .build());
    Check promise = new WritesOut(Duration.ofSeconds(2));

    assertThat(List.of(1.002, 0.5))
        .filteredOn(seconds ->
            CertifiedEvidence.countsFromFirstFault(
                new Found(Outcome.PASS, OptionalDouble.of(seconds)),
                promise.judge(run),
                List.of(promise),
                run))
        .containsExactly(1.002);
  }
}
