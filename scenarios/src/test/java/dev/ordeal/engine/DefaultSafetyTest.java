package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.certificate.ObservedFact;
import dev.ordeal.certificate.RunSafety;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.language.Scenario;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a run promises and does without being asked. */
class DefaultSafetyTest {
  private static final String FORCED_FAILOVER =
      """
      steps:
        - remember: { behind: any-replica }
        - cut: { between: $behind, and: every-node, services: postgresql, by: silence }
        - { after: 3s, failover: { to: $behind } }
        - { after: 2s, heal: everything }
        - { expect: { writes: flowing }, within: 40s }
      promises: { leader-changes: { at-most: 9 } }
      """;

  private static final String TWO_PRIMARIES =
      """
      steps:
        - remember: { other: any-replica }
        - kill: { agent: $other }
        - promote-server: $other
        - wait: 2s
      promises: { leader-changes: { at-most: 9 } }
      """;

  private static Scenario scenario(String environment, String rest) {
    return SimulatedRun.written(
        "scenario: s\nenvironment: %s\nworkload: { writes: 50/s, reads: 50/s }\n%s"
            .formatted(environment, rest));
  }

  private static Verdict verdict(String promise, Scenario scenario) {
    return Judgement.of(scenario, SimulatedRun.run(scenario, 1)).verdicts().stream()
        .filter(each -> each.promise().equals(promise))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void a_synchronous_loss_breaks_a_promise_unless_it_is_allowed() {
    Verdict lost =
        verdict("acknowledged-writes-lost", scenario("three-nodes-quorum", FORCED_FAILOVER));

    assertThat(lost.outcome()).isEqualTo(Outcome.FAIL);
    assertThat(lost.words()).contains("`allow: lost-writes`");
    assertThat(
            scenario("three-nodes-quorum", FORCED_FAILOVER + "allow: lost-writes")
                .promisedByDefault())
        .containsExactly("leaders-at-once");
    assertThat(scenario("three-nodes", FORCED_FAILOVER).promisedByDefault())
        .containsExactly("leaders-at-once");
  }

  @Test
  void two_primaries_break_a_promise_unless_they_are_allowed() {
    assertThat(verdict("leaders-at-once", scenario("three-nodes", TWO_PRIMARIES)).outcome())
        .isEqualTo(Outcome.FAIL);
    assertThat(scenario("three-nodes", TWO_PRIMARIES + "allow: split-brain").promisedByDefault())
        .isEmpty();
  }

  @Test
  void no_loss_is_also_promised_if_a_step_turns_synchronous_mode_on_or_a_loss_is_expected() {
    String promises = "promises: { leaders-at-once: { at-most: 1 } }\n";

    for (String rest :
        List.of(
            "steps: [reconfigure: { synchronous_mode: true }]",
            "steps: [wait: 1s]\n"
                + "expected: { any: { breaks: acknowledged-writes-lost, because: so } }")) {
      assertThat(scenario("three-nodes", promises + rest).promisedByDefault())
          .containsExactly("acknowledged-writes-lost");
    }
  }

  @Test
  void the_last_fault_lasts_as_long_as_it_says() {
    Verdict stale =
        verdict(
            "reads-stale",
            scenario(
                "three-nodes",
                """
                steps:
                  - cut: { between: any-replica, and: leader, services: postgresql, by: refusal }
                    for: 8s
                promises: { reads-stale: { at-most: 5s } }
                """));

    assertThat(stale.outcome()).isEqualTo(Outcome.FAIL);
    assertThat(stale.figures().getFirst().value()).isGreaterThan(7.5);
  }

  @Test
  void a_failed_step_does_not_discard_the_count_of_lost_writes() {
    Scenario scenario =
        scenario(
            "three-nodes-synchronous",
            """
            steps: [{ power-off: leader }, { expect: { leader: another-node }, within: 1s }]
            promises: { acknowledged-writes-lost: { exactly: 0 } }
            """);
    Evidence evidence = SimulatedRun.run(scenario, 1);
    Judgement judgement = Judgement.of(scenario, evidence);

    assertThat(judgement.verdicts())
        .map(Verdict::outcome)
        .containsExactly(Outcome.FAIL, Outcome.PASS, Outcome.PASS);
    assertThat(RunSafety.of(evidence, judgement.verdicts()).lostWrites().state())
        .isEqualTo(ObservedFact.State.CLEAR);
  }
}
