package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.evidence.Phase;
import dev.ordeal.evidence.RunDescription;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StepsCompletedTest {
  private static final Event STARTED = new Event.StepStarted(1, 0, "expect leader", "expect");
  private static final Event DONE = new Event.StepEnded(2, 0, true, "");
  private static final Event MISSED =
      new Event.StepEnded(2, 0, false, "not within 5 s: node1 held the leader key");
  private static final Event NOT_APPLIED =
      new Event.FaultMarked(1, 1, "skew", List.of("node1"), FaultMark.FAILED, "", "no clock");
  private static final Event END = new Event.RunEnded(9, true, "");
  private static final Event INTERRUPTED = new Event.RunEnded(9, false, "interrupted");

  static Evidence evidence(Event... events) {
    var run =
        new RunDescription(
            Event.SCHEMA,
            "a title",
            "a.yaml",
            "",
            "",
            "three-nodes",
            "patroni",
            "simulated",
            7,
            "",
            List.of("node1"),
            List.of(),
            List.of(),
            0,
            "",
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    return new Evidence(run, List.of(events));
  }

  private static Verdict verdict(Event... events) {
    return new StepsCompleted().judge(evidence(events));
  }

  @Test
  void completed_steps_of_a_completed_run_pass() {
    assertThat(verdict(STARTED, DONE, END).outcome()).isEqualTo(Outcome.PASS);
  }

  @Test
  void a_missed_step_after_a_skipped_one_is_inconclusive() {
    Event note =
        new Event.Note(0, new NotedFact.StepSkipped("pause leader", "no running member matches"));
    assertThat(verdict(note, STARTED, MISSED, END).outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    Event other = new Event.Note(0, "nothing to heal at node1");
    assertThat(verdict(other, STARTED, MISSED, END).outcome()).isEqualTo(Outcome.FAIL);
  }

  /** No step follows a missed one except the settling at the end. */
  @Test
  void a_missed_step_and_a_failed_settling_are_both_reported() {
    Event settles = new Event.StepStarted(3, 17, "settle", "settle");
    Event unsettled = new Event.StepEnded(4, 17, false, "node3 does not stream from node1");
    Verdict verdict = verdict(STARTED, MISSED, settles, unsettled, END);
    assertThat(verdict.outcome()).isEqualTo(Outcome.FAIL);
    assertThat(verdict.words())
        .isEqualTo(
            "`expect leader`: not within 5 s: node1 held the leader key. `settle`: node3 does not"
                + " stream from node1.");
  }

  @Test
  void a_missed_expectation_fails_and_reports_the_actual_state() {
    Event after = mark(3, 1, FaultMark.FAILED, "no clock");
    Verdict verdict = verdict(STARTED, MISSED, after, END);
    assertThat(verdict.outcome()).isEqualTo(Outcome.FAIL);
    assertThat(verdict.words()).contains("expect leader", "node1 held the leader key");
  }

  @Test
  void an_expectation_missed_after_a_failed_fault_is_inconclusive() {
    Verdict verdict = verdict(STARTED, NOT_APPLIED, MISSED, END);
    assertThat(verdict.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(verdict.words())
        .contains("expect leader", "node1 held the leader key", "skew of node1: no clock");
  }

  /** The missing effect is known only after the expectation was missed. */
  @Test
  void an_expectation_missed_under_a_fault_without_effect_is_inconclusive() {
    Event requested = mark(1, 1, FaultMark.ASKED, "");
    Event applied = mark(1, 1, FaultMark.APPLIED, "");
    Event effectSeen = mark(1, 1, FaultMark.SEEN_TO_BITE, "");
    Event noEffect = mark(5, 1, FaultMark.FAILED, "no effect was observed");
    assertThat(verdict(STARTED, requested, applied, MISSED, noEffect, END).outcome())
        .isEqualTo(Outcome.INCONCLUSIVE);
    Event notHealed = mark(5, 1, FaultMark.FAILED, "could not be healed");
    assertThat(verdict(STARTED, requested, applied, effectSeen, MISSED, notHealed, END).outcome())
        .isEqualTo(Outcome.FAIL);
  }

  @Test
  void failed_settling_fails_unless_a_fault_could_not_be_healed() {
    Event requested = mark(1, 1, FaultMark.ASKED, "");
    Event applied = mark(1, 1, FaultMark.APPLIED, "");
    Event notHealed = mark(3, 1, FaultMark.FAILED, "could not be healed");
    Event settling = new Event.PhaseStarted(4, Phase.SETTLE);
    Event settles = new Event.StepStarted(4, 17, "settle", "settle");
    Event unsettled = new Event.StepEnded(5, 17, false, "node3 does not stream from node1");
    assertThat(verdict(NOT_APPLIED, settling, settles, unsettled, END).outcome())
        .isEqualTo(Outcome.FAIL);
    assertThat(verdict(requested, applied, notHealed, settling, settles, unsettled, END).outcome())
        .isEqualTo(Outcome.INCONCLUSIVE);
  }

  private static Event mark(long atNs, int id, FaultMark mark, String words) {
    return new Event.FaultMarked(atNs, id, "skew", List.of("node1"), mark, "", words);
  }

  @Test
  void a_fault_that_could_not_be_applied_is_inconclusive() {
    Verdict verdict = verdict(STARTED, DONE, NOT_APPLIED, END);
    assertThat(verdict.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(verdict.words()).contains("skew", "node1", "no clock");
  }

  @Test
  void a_run_that_did_not_complete_is_inconclusive() {
    assertThat(verdict(STARTED, DONE).outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(verdict(STARTED, DONE, INTERRUPTED).outcome()).isEqualTo(Outcome.INCONCLUSIVE);
  }
}
