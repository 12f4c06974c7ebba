package dev.ordeal.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.Outcome;
import dev.ordeal.safety.Found;
import dev.ordeal.safety.RunSafety;
import dev.ordeal.safety.Safety;
import dev.ordeal.safety.SafetyFinding;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SafetyFindingTest {
  private static final Found NO_LOSS = found(Outcome.PASS, 0);
  private static final Found ONE_LEADER = found(Outcome.PASS, 1);

  private static Found found(Outcome outcome, double value) {
    return new Found(outcome, OptionalDouble.of(value));
  }

  private static TrialRecord trial(String promise, Found found, String words) {
    return new TrialRecord(
        "primary-loses-power",
        1,
        0,
        Outcome.PASS,
        words.isEmpty(),
        new TreeMap<>(Map.of(promise, found)),
        words,
        Optional.empty(),
        Optional.empty());
  }

  private static TrialRecord unrecorded(String words) {
    return trial("writes-out", found(Outcome.PASS, 2), words);
  }

  private static TrialRecord trial(Found lost, Found leaders) {
    return unrecorded("").with(new Safety(lost, leaders, Optional.empty(), Optional.empty()));
  }

  @Test
  void a_headline_names_what_happened_in_a_trial_and_nothing_that_is_unknown() {
    var both =
        new Safety(
            found(Outcome.FAIL, 1), found(Outcome.FAIL, 2), Optional.empty(), Optional.empty());
    List<SafetyFinding> happened =
        RunSafety.ofTrial(both, true, List.of(Safety.LEADERS)).findings();
    assertThat(happened)
        .extracting(SafetyFinding::text)
        .containsExactly(
            "1 acknowledged write was lost (the objective does not forbid it)",
            "more than one node acted as the primary");
    assertThat(SafetyFinding.qualified("Held", true, happened))
        .isEqualTo("Held, but acknowledged writes were lost and there was split brain");
    assertThat(SafetyFinding.colour(Outcome.PASS, happened)).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(SafetyFinding.colour(Outcome.FAIL, happened)).isEqualTo(Outcome.FAIL);

    List<SafetyFinding> unknown = RunSafety.ofTrial(Safety.UNKNOWN, true, List.of()).findings();
    assertThat(unknown).extracting(SafetyFinding::text).containsExactly("unknown", "unknown");
    assertThat(SafetyFinding.qualified("Held", true, unknown)).isEqualTo("Held");
  }

  /** The objective has a promise on leaders, and none on lost writes. */
  private static List<String> findings(TrialRecord... trials) {
    return TrialSafety.findings(Certifications.of(1), List.of(trials)).stream()
        .map(finding -> finding.outcome() + " " + finding.text())
        .toList();
  }

  @Test
  void none_needs_every_trial() {
    assertThat(findings(trial(NO_LOSS, ONE_LEADER), trial(NO_LOSS, ONE_LEADER)))
        .containsOnly("PASS none in 2 trials");
    assertThat(
            findings(
                trial(NO_LOSS, ONE_LEADER),
                trial(found(Outcome.INCONCLUSIVE, 0), found(Outcome.INCONCLUSIVE, 1))))
        .containsOnly("INCONCLUSIVE unknown in 1 of 2 trials; none in the other 1");
    assertThat(
            findings(
                unrecorded("story: not settled")
                    .with(new Safety(NO_LOSS, ONE_LEADER, Optional.empty(), Optional.empty()))))
        .containsOnly("INCONCLUSIVE unknown in 1 of 1 trials");
  }

  @Test
  void losses_are_added_up_and_split_brain_is_counted() {
    assertThat(
            findings(
                trial(found(Outcome.FAIL, 80), found(Outcome.FAIL, 2)),
                trial(found(Outcome.FAIL, 1), ONE_LEADER),
                unrecorded("").with(Safety.UNKNOWN)))
        .containsExactly(
            "FAIL 81 acknowledged writes were lost in 2 of 3 trials, up to 80 in one (the objective"
                + " does not forbid it); unknown in 1 of 3 trials",
            "FAIL more than one node acted as the primary in 1 of 3 trials; unknown in 1 of 3"
                + " trials");
  }

  @Test
  void damaged_rows_are_stated_even_without_a_loss() {
    assertThat(findings(trial(found(Outcome.FAIL, 0), ONE_LEADER)).getFirst())
        .startsWith("FAIL ")
        .contains("1 had duplicate rows");
  }

  @Test
  void older_trials_say_only_what_their_promises_measured() {
    assertThat(findings(unrecorded(""))).containsOnly("INCONCLUSIVE not recorded");
    assertThat(findings(trial(Safety.LOST_WRITES, found(Outcome.PASS, 7), "")).getFirst())
        .as("a loss within its bound is a loss")
        .startsWith("FAIL 7 acknowledged writes were lost");
    assertThat(findings(trial(Safety.LEADERS, found(Outcome.PASS, 2), "")).getLast())
        .startsWith("FAIL more than one node");
  }
}
