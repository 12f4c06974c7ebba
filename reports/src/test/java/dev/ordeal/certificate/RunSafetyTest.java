package dev.ordeal.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.analysis.OverloadTest;
import dev.ordeal.checks.ApplicationRuns;
import dev.ordeal.checks.LeadersAtOnce;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Runs;
import dev.ordeal.checks.Verdict;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.evidence.Phase;
import dev.ordeal.evidence.Range;
import dev.ordeal.evidence.SafetyFact;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.safety.RunSafety;
import dev.ordeal.safety.Safety;
import dev.ordeal.safety.SafetyFinding;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunSafetyTest {

  @TempDir Path folder;

  private static List<String> lines(EvidenceBuilder run) {
    return RunSafety.of(run.build(), List.of()).findings().stream()
        .map(SafetyFinding::line)
        .toList();
  }

  private static Event obstacle(SafetyFact fact) {
    return new Event.Note(0, new NotedFact.NotObservable(fact, "of a setting"));
  }

  /** The page of a certificate, after it was read back and verified. */
  private String certificate(EvidenceBuilder run) throws Exception {
    SigningKey key = Certifications.key(folder);
    Certification certification = Certifications.with(Safety.of(run.build()));
    Path page = SignedCertificate.of(certification, key).write(folder, "certificate");
    assertThat(StoredCertificate.read(page).changes(key.publicKey(), Optional::empty)).isEmpty();
    assertThat(StoredCertificate.read(page).certification()).isEqualTo(certification);
    return Files.readString(page);
  }

  @Test
  void a_run_without_promises_has_its_facts() {
    assertThat(lines(Runs.failover().add(new Event.Note(0, new NotedFact.NotTested("a pooler")))))
        .containsExactly(
            "time without writes: 3.402 s",
            "lost writes: none",
            "split brain: none",
            "not tested: a pooler; real servers, disks and networks");
  }

  @Test
  void what_was_not_seen_is_never_none() {
    assertThat(lines(Runs.withoutRows()).get(1))
        .startsWith("lost writes: not observed: the rows of writer w1");
    assertThat(lines(Runs.withoutProbesOf("node3").sensor(0, Sensor.LEADER_KEY, "store", 0)).get(2))
        .startsWith("split brain: not observed: no test write on node3");
    assertThat(lines(new EvidenceBuilder().ended(1)).subList(0, 3))
        .allMatch(line -> line.contains(": not observed: "));
    assertThat(lines(ApplicationRuns.calls(Runs.failover(), _ -> false)))
        .contains("lost writes: not observed: the application's writes were not read back");
  }

  @Test
  void a_recorded_obstacle_affects_only_its_fact() {
    for (SafetyFact fact : SafetyFact.values()) {
      assertThat(lines(Runs.failover().add(obstacle(fact))))
          .filteredOn(line -> line.contains("not observed"))
          .containsExactly(
              switch (fact) {
                    case TIME_WITHOUT_WRITES -> "time without writes";
                    case LOST_WRITES -> "lost writes";
                    case TWO_PRIMARIES -> "split brain";
                  }
                  + ": not observed: of a setting");
    }
  }

  @Test
  void a_trial_without_evidence_qualifies_the_headline() {
    var runs = List.of(RunSafety.of(Runs.failover().build(), List.of()), RunSafety.UNKNOWN);

    assertThat(SafetyFinding.qualified("Held", true, SafetyFinding.ofRuns(runs)))
        .contains("but it is unknown", "whether acknowledged writes were lost in 1 of 2 trials");
  }

  @Test
  void the_line_of_a_trial_names_an_unobserved_fact() {
    assertThat(SafetyFinding.suffix(RunSafety.of(Runs.withoutRows().build(), List.of()).findings()))
        .isEqualTo("; it is unknown whether acknowledged writes were lost");
  }

  @Test
  void an_obstacle_does_not_hide_a_loss() {
    assertThat(lines(ApplicationRuns.losing().add(obstacle(SafetyFact.LOST_WRITES))).get(1))
        .contains("81 acknowledged writes", "not fully observed: of a setting");
  }

  @Test
  void an_outage_without_a_fault_or_an_end_has_a_lower_limit() {
    var run =
        new EvidenceBuilder()
            .phase(5_000, Phase.FAULTS)
            .appends("node1", 0, 6_000, 10, 1)
            .failing(6_000, 9_000, 10, ClientOutcome.DEFINITE)
            .ended(12_000);
    assertThat(lines(run).getFirst()).startsWith("time without writes: at least 2.99");
  }

  @Test
  void an_outage_before_the_first_fault_counts() {
    var run =
        new EvidenceBuilder()
            .phase(5_000, Phase.FAULTS)
            .appends("node1", 0, 6_000, 10, 1)
            .failing(6_000, 9_000, 10, ClientOutcome.DEFINITE)
            .appends("node1", 9_000, 12_000, 10, 1_000)
            .fault(10_000, 11_000, 1, "kill", "node2")
            .ended(12_000);

    assertThat(lines(run).getFirst()).startsWith("time without writes: 3.0");
  }

  @Test
  void a_certificate_states_the_loss_of_the_application() throws Exception {
    assertThat(certificate(ApplicationRuns.losing()))
        .contains(
            "but acknowledged writes were lost",
            "badge qualified",
            "243 acknowledged writes of the application were lost in 3 of 3 trials, up to 81 in"
                + " one");
    assertThat(
            RunSafety.ofTrial(
                    Safety.of(ApplicationRuns.losing().build()), true, List.of(Safety.LOST_WRITES))
                .findings()
                .get(1)
                .text())
        .endsWith("(the objective does not forbid it)");
  }

  @Test
  void a_certificate_states_overload_and_what_was_not_observed_or_tested() throws Exception {
    assertThat(
            certificate(
                OverloadTest.overloaded()
                    .add(obstacle(SafetyFact.LOST_WRITES))
                    .add(new Event.Note(0, new NotedFact.NotTested("a <pooler>")))))
        .contains(
            "the machine was overloaded in 3 of 3 trials",
            "not observed in 3 of 3 trials (of a setting)",
            "a &lt;pooler&gt;; real disks");
  }

  @Test
  void a_repeated_trial_keeps_the_loss_of_its_first_attempt() {
    Safety both =
        Safety.of(Runs.failover().build())
            .withViolationsOf(Safety.of(ApplicationRuns.losing().build()));
    assertThat(RunSafety.ofTrial(both, true, List.of()).lostWrites().value()).hasValue(81);
  }

  @Test
  void the_longest_outage_is_a_lower_bound_if_a_shorter_one_did_not_end() {
    var unended =
        new EvidenceBuilder()
            .phase(5_000, Phase.FAULTS)
            .appends("node1", 0, 6_000, 10, 1)
            .failing(6_000, 9_000, 10, ClientOutcome.DEFINITE)
            .ended(12_000);
    var runs =
        List.of(
            RunSafety.of(Runs.failover().build(), List.of()),
            RunSafety.of(unended.build(), List.of()));

    assertThat(SafetyFinding.ofRuns(runs).getFirst().text())
        .matches("at least 2\\.99\\d* s to at least 3\\.402 s; .*");
  }

  @Test
  void a_certificate_states_steal_time() throws Exception {
    assertThat(
            certificate(OverloadTest.stolen(6_000, 500).phase(5_000, Phase.FAULTS).ended(20_000)))
        .contains("hypervisor withheld the CPUs for 500 ms");
  }

  @Test
  void a_refused_operation_leaves_the_facts_observed_and_the_promises_inconclusive() {
    EvidenceBuilder run = Runs.failover().refused(14_000, 2, "switchover", "node2", "node1");

    assertThat(lines(run))
        .startsWith("time without writes: 3.402 s", "lost writes: none", "split brain: none");
    Verdict promised = new LeadersAtOnce(1).judge(run.build());
    assertThat(promised.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(promised.figures().getFirst().text()).isEqualTo("1");
  }

  @Test
  void a_loss_in_an_unfinished_run_is_a_lower_bound() {
    var run =
        new EvidenceBuilder()
            .leader(1, "node1")
            .appends("node1", 10, 2_000, 10, 1)
            .rows(2_000, "node1", "w1", new Range(0, 1_900));

    assertThat(lines(run).get(1))
        .startsWith("lost writes: at least 9 acknowledged writes were lost")
        .contains("not fully observed: the run did not finish");
  }
}
