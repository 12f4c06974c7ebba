package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.analysis.Run;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.evidence.Phase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scenarios whose last step has no matching member, or no such process on it. */
final class MissingTargetTest {
  private static final String SKIPPED = "skipped `pause another-replica`";
  private static final String NO_SUCH_MEMBER =
      """
        - cut: { between: every-replica, and: proxy, services: rest, by: silence }
        - pause: another-replica
      """;
  private static final String ALREADY_KILLED =
      """
        - kill: { agent: node3 }
        - pause: { agent: node3 }
      """;

  @Test
  void by_default_the_steps_are_inconclusive() {
    Evidence evidence = run("", NO_SUCH_MEMBER);
    assertThat(stepsOutcome(evidence)).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(evidence.of(Event.FaultMarked.class))
        .anyMatch(mark -> mark.mark() == FaultMark.FAILED);
    assertThat(evidence.of(Event.Note.class)).noneMatch(MissingTargetTest::isSkipped);
  }

  @Test
  void with_skip_the_scenario_goes_on_without_the_step() {
    Evidence evidence = run("missing-target: skip\n", NO_SUCH_MEMBER);
    assertThat(stepsOutcome(evidence)).isEqualTo(Outcome.PASS);
    assertThat(evidence.of(Event.FaultMarked.class))
        .noneMatch(mark -> mark.mark() == FaultMark.FAILED);
    assertThat(evidence.of(Event.Note.class)).anyMatch(MissingTargetTest::isSkipped);
  }

  @Test
  void the_same_holds_if_the_process_is_not_running() {
    assertThat(stepsOutcome(run("", ALREADY_KILLED))).isEqualTo(Outcome.INCONCLUSIVE);
    Evidence evidence = run("missing-target: skip\n", ALREADY_KILLED);
    assertThat(stepsOutcome(evidence)).isEqualTo(Outcome.PASS);
    assertThat(evidence.of(Event.FaultMarked.class))
        .filteredOn(mark -> mark.fault().equals("pause"))
        .extracting(Event.FaultMarked::mark)
        .containsExactly(FaultMark.ASKED, FaultMark.HEALED);
  }

  /** A store without running members has no leader. */
  private static final String STORE_DEAD =
      """
        - kill: every-dcs-member
        - after: 1s
          kill: dcs-leader
        - expect: { writes: flowing }
          within: 5s
      """;

  @ParameterizedTest
  @ValueSource(strings = {"", "missing-target: skip\n"})
  void an_expectation_missed_after_a_skipped_or_failed_step_is_inconclusive(String missingTarget) {
    Verdict verdict = new StepsCompleted().judge(Run.of(run(missingTarget, STORE_DEAD)));
    assertThat(verdict.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(verdict.words())
        .contains("expect", "not as expected within 5 s", "no running member matches `dcs-leader`");
  }

  @Test
  void an_expectation_missed_before_it_fails() {
    String missedFirst = STORE_DEAD.replace("kill: dcs-leader\n", "wait: 8s\n");
    assertThat(stepsOutcome(run("", missedFirst))).isEqualTo(Outcome.FAIL);
  }

  @Test
  void a_skipped_fault_is_not_the_latest_of_its_name() {
    Evidence evidence =
        run(
            "missing-target: skip\n",
            """
              - kill: { agent: node3 }
              - kill: { agent: node2 }
              - kill: { agent: node3 }
              - start: the-killed
              - wait: 1s
            """);
    assertThat(evidence.of(Event.FaultMarked.class))
        .filteredOn(
            mark -> mark.mark() == FaultMark.HEALED && mark.atNs() < healingStartNs(evidence))
        .filteredOn(mark -> !mark.words().startsWith("skipped"))
        .flatExtracting(Event.FaultMarked::targets)
        .containsExactly("node2/agent");
  }

  private static long healingStartNs(Evidence evidence) {
    return evidence
        .of(Event.PhaseStarted.class)
        .filter(begin -> begin.phase() == Phase.HEAL)
        .findFirst()
        .orElseThrow()
        .atNs();
  }

  private static boolean isSkipped(Event.Note note) {
    return note.words().startsWith(SKIPPED);
  }

  private static Outcome stepsOutcome(Evidence evidence) {
    return new StepsCompleted().judge(Run.of(evidence)).outcome();
  }

  private static Evidence run(String missingTarget, String steps) {
    var scenario =
        SimulatedRun.written(
            "scenario: no member matches\nenvironment: three-nodes\nworkload: { writes: 50/s }\n"
                + missingTarget
                + "steps:\n"
                + steps
                + "promises:\n  leaders-at-once: { at-most: 1 }\n");
    return SimulatedRun.run(scenario, 1);
  }
}
