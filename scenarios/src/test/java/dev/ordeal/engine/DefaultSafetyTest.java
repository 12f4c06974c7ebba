package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.language.Scenario;
import dev.ordeal.safety.ObservedFact;
import dev.ordeal.safety.RunSafety;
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

  private static final String ASYNCHRONOUS_LOSS =
      """
        - cut: { between: leader, and: every-replica, services: postgresql, by: silence }
        - { after: 2s, power-off: leader }
        - { expect: { leader: another-node }, within: 40s }
        - heal: everything
        - { expect: { streaming: 2 }, within: 60s }
      """;

  private static String turning(boolean on) {
    return "  - reconfigure: { synchronous_mode: %s }\n  - wait: 8s\n".formatted(on);
  }

  private static void assertLossIsUnpromised(String environment, String steps) {
    Scenario scenario =
        scenario(environment, "steps:\n" + steps + "promises: { leader-changes: { at-most: 9 } }");
    Evidence evidence = SimulatedRun.run(scenario, 1);
    Judgement judgement = Judgement.of(scenario, evidence);

    assertThat(judgement.outcome()).as("%s", judgement).isEqualTo(Outcome.PASS);
    assertThat(judgement.verdicts().getLast().words())
        .containsPattern("\\d+ lost writes were acknowledged without synchronous replication");
    assertThat(RunSafety.of(evidence, judgement.verdicts()).findings().get(1).text())
        .matches("\\d+ acknowledged writes were lost \\(no promise forbids it\\)");
  }

  @Test
  void a_loss_before_synchronous_mode_is_turned_on_is_unpromised() {
    assertLossIsUnpromised("three-nodes", ASYNCHRONOUS_LOSS + turning(true));
  }

  @Test
  void a_loss_after_synchronous_mode_is_turned_off_is_unpromised() {
    assertLossIsUnpromised("three-nodes-synchronous", turning(false) + ASYNCHRONOUS_LOSS);
  }

  @Test
  void a_loss_before_a_standby_becomes_synchronous_is_unpromised() {
    assertLossIsUnpromised(
        "three-nodes",
        """
          - cut: { between: leader, and: every-replica, services: postgresql, by: refusal }
          - { after: 2s, reconfigure: { synchronous_mode: true } }
          - { after: 100ms, power-off: leader }
          - { expect: { leader: another-node }, within: 40s }
          - { expect: { writes: flowing }, within: 20s }
        """);
  }

  @Test
  void a_loss_after_synchronous_mode_is_turned_on_breaks_the_promise() {
    String steps = FORCED_FAILOVER.replace("steps:\n", "steps:\n" + turning(true));

    assertThat(
            verdict(
                    "acknowledged-writes-lost",
                    scenario("three-nodes", steps.replace("any-replica", "asynchronous-standby")))
                .outcome())
        .isEqualTo(Outcome.FAIL);
  }

  @Test
  void a_promise_in_the_file_counts_losses_in_every_mode() {
    String rest =
        "steps:\n%s%spromises: { acknowledged-writes-lost: { exactly: 0 } }"
            .formatted(ASYNCHRONOUS_LOSS, turning(true));

    assertThat(verdict("acknowledged-writes-lost", scenario("three-nodes", rest)).outcome())
        .isEqualTo(Outcome.FAIL);
  }

  @Test
  void a_refused_request_to_turn_synchronous_mode_off_excuses_no_loss() {
    String refused =
        """
        steps:
          - cut: { between: every-node, and: [etcd1, etcd2, etcd3], by: refusal }
            for: 15s
          - reconfigure: { synchronous_mode: false }
            background: on
          - wait: 30s
        """;
    Scenario scenario =
        scenario("three-nodes-quorum", FORCED_FAILOVER.replace("steps:\n", refused));

    assertThat(verdict("acknowledged-writes-lost", scenario).words())
        .containsPattern("It is unknown whether \\d+ lost writes");
  }
}
