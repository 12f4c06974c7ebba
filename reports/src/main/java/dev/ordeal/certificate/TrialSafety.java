package dev.ordeal.certificate;

import dev.ordeal.checks.Outcome;
import dev.ordeal.safety.Found;
import dev.ordeal.safety.RunSafety;
import dev.ordeal.safety.Safety;
import dev.ordeal.safety.SafetyFinding;
import dev.ordeal.safety.SafetyText;
import java.util.List;
import java.util.OptionalDouble;

/** The safety facts of a certification's trials, as each version of the certificate states them. */
public final class TrialSafety {
  private static final Found HELD_WITHOUT_HARM = new Found(Outcome.PASS, OptionalDouble.of(0));

  private TrialSafety() {}

  /**
   * The facts of a trial that this release recorded.
   *
   * @param promised the names of the objective's promises
   */
  public static RunSafety of(TrialRecord trial, List<String> promised) {
    // A promise that held without a loss does not cover a loss that the trial had.
    List<String> forbidding =
        promised.stream()
            .filter(name -> !HELD_WITHOUT_HARM.equals(trial.promises().get(name)))
            .toList();
    return of(
        trial,
        forbidding,
        trial.safety().flatMap(Safety::details).isPresent() || trial.completed());
  }

  /**
   * Before version 4, a certificate stated no absence of harm for a trial that failed its steps.
   */
  static RunSafety of(TrialRecord trial, Certification certification) {
    List<String> promised =
        certification.promises().stream()
            .filter(promise -> promise.scenario().equals(trial.scenario()))
            .map(Promise::name)
            .toList();
    return certification.hasCertainty()
        ? of(trial, promised)
        : of(trial, promised, trial.completed());
  }

  private static RunSafety of(TrialRecord trial, List<String> promised, boolean completed) {
    return trial
        .safety()
        .map(safety -> RunSafety.ofTrial(safety, completed, promised))
        .orElseGet(() -> RunSafety.ofVerdicts(trial.promises(), completed, promised));
  }

  public static List<SafetyFinding> findings(Certification certification) {
    return findings(certification, certification.trials());
  }

  /**
   * The facts, then the conditions.
   *
   * @param trials those of {@code certification}, which may have been evaluated since
   */
  public static List<SafetyFinding> findings(
      Certification certification, List<TrialRecord> trials) {
    return certification.hasCertainty()
        ? withNumbers(certification, trials)
        : SafetyText.ofRunsBeforeCertainty(runs(certification, trials));
  }

  /** The same for any trials, such as those of a shard. */
  public static List<SafetyFinding> findings(List<TrialRecord> trials, List<String> promised) {
    return SafetyText.ofRuns(trials.stream().map(trial -> of(trial, promised)).toList());
  }

  /** The same for one trial; empty if it has recorded none. */
  public static List<SafetyFinding> findings(TrialRecord trial, List<String> promised) {
    return trial.safety().isPresent() ? of(trial, promised).findings() : List.of();
  }

  /** With the number of lost writes in a headline, which signed pages lack before version 4. */
  public static List<SafetyFinding> withNumbers(
      Certification certification, List<TrialRecord> trials) {
    List<RunSafety> runs = runs(certification, trials);
    return SafetyText.counted(SafetyText.ofRuns(runs), runs);
  }

  private static List<RunSafety> runs(Certification certification, List<TrialRecord> trials) {
    return trials.stream().map(trial -> of(trial, certification)).toList();
  }
}
