package dev.ordeal.certify;

import dev.ordeal.analysis.Outage;
import dev.ordeal.analysis.Run;
import dev.ordeal.certificate.Certification;
import dev.ordeal.certificate.TrialRecord;
import dev.ordeal.checks.Check;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.checks.WritesOut;
import dev.ordeal.engine.Judgement;
import dev.ordeal.engine.StepsCompleted;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.evidence.SafetyFact;
import dev.ordeal.language.Scenario;
import dev.ordeal.safety.Found;
import dev.ordeal.safety.Safety;
import dev.ordeal.safety.SafetyDetails;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Verifies the run folders that a certificate names, by judging them again by its promises.
 *
 * @param kept how many the certificate names
 * @param missing those of them that are not there
 * @param isExpectedHere whether the evidence is next to the certificate, so that none may be
 *     missing
 * @param trials those of the certificate; older ones with the lost writes and split brain that
 *     their runs show
 * @param changes a message for each file that was modified
 * @param contradictions where they contradict the certificate
 */
public record CertifiedEvidence(
    int kept,
    List<Path> missing,
    boolean isExpectedHere,
    List<TrialRecord> trials,
    List<String> changes,
    List<String> contradictions) {
  /** Figures are printed with three decimals. */
  private static final double ROUNDING = 0.0005;

  /**
   * Checks and judges the kept runs below {@code folder}.
   *
   * @param plan has the promises of the certificate
   */
  public static CertifiedEvidence of(
      Certification certification, CertificationPlan plan, Path folder) {
    List<String> changes = new ArrayList<>();
    List<String> contradictions = new ArrayList<>();
    List<Path> missing = new ArrayList<>();
    List<TrialRecord> trials = new ArrayList<>(certification.trials());
    int kept = 0;
    for (int i = 0; i < trials.size(); i++) {
      TrialRecord trial = trials.get(i);
      if (trial.kept().isEmpty()) {
        continue;
      }
      kept++;
      var run = new RunFolder(folder.resolve(trial.kept().get().path()));
      if (!Files.isDirectory(run.path())) {
        missing.add(run.path());
        continue;
      }
      List<String> changed = KeptRuns.changes(run, trial.kept().get().sha256());
      changes.addAll(changed);
      if (changed.isEmpty()) {
        // A trial that could not be run has no verdicts, and may have no readable evidence.
        Safety evaluated;
        if (trial.promises().isEmpty()) {
          evaluated = KeptRuns.safety(run.path());
        } else {
          Scenario scenario = ObjectiveChecks.of(plan, trial.scenario(), folder);
          Evidence evidence = run.read();
          contradictions.addAll(contradictions(trial, scenario, run, evidence));
          evaluated = KeptRuns.safety(run.path(), Safety.of(evidence));
        }
        trials.set(i, trial.with(trial.safety().orElse(evaluated).withViolationsOf(evaluated)));
        trial.safety().stream()
            .flatMap(stated -> unfounded(stated, evaluated))
            .forEach(fact ->
                contradictions.add(
                    "%s: the evidence does not show what the certificate states about %s"
                        .formatted(run.path(), fact.title())));
        Safety shown = trials.get(i).safety().orElseThrow();
        if (trial.safety().filter(stated -> understates(stated, shown)).isPresent()) {
          contradictions.add(
              run.path()
                  + ": the evidence shows more lost writes or split brain than the certificate"
                  + " states");
        }
      }
    }
    boolean isExpectedHere =
        missing.size() < kept
            || (CertificationState.isIn(folder) && Files.isDirectory(folder.resolve("evidence")));
    return new CertifiedEvidence(kept, missing, isExpectedHere, trials, changes, contradictions);
  }

  /**
   * The kept runs that were deleted; none if the certificate was passed on without its evidence.
   */
  public List<Path> deleted() {
    return isExpectedHere ? missing : List.of();
  }

  /** The facts that are stated although they were not observed, or with another time. */
  static Stream<SafetyFact> unfounded(Safety stated, Safety evaluated) {
    if (stated.details().isEmpty() || evaluated.details().isEmpty()) {
      return Stream.empty();
    }
    SafetyDetails claimed = stated.details().get();
    SafetyDetails shown = evaluated.details().get();
    return Stream.of(SafetyFact.values())
        .filter(fact ->
            (shown.notObserved().containsKey(fact)
                    && !claimed.notObserved().containsKey(fact)
                    && !isViolated(fact, stated))
                || (fact == SafetyFact.TIME_WITHOUT_WRITES
                    && claimed.outage().outcome() != Outcome.INCONCLUSIVE
                    && !agree(claimed.outage(), shown.outage())));
  }

  /** Gaps in the evidence do not put a violation in doubt. */
  private static boolean isViolated(SafetyFact fact, Safety stated) {
    return switch (fact) {
      case TIME_WITHOUT_WRITES -> false;
      case LOST_WRITES ->
          stated.lostWrites().outcome() == Outcome.FAIL
              || stated.applicationLoss().outcome() == Outcome.FAIL;
      case TWO_PRIMARIES -> stated.leaders().outcome() == Outcome.FAIL;
    };
  }

  /** Certificates before version 3 state nothing about the application. */
  private static boolean understates(Safety stated, Safety shown) {
    return !stated.lostWrites().equals(shown.lostWrites())
        || !stated.leaders().equals(shown.leaders())
        || (stated.details().isPresent()
            && !stated.applicationLoss().equals(shown.applicationLoss()));
  }

  private static List<String> contradictions(
      TrialRecord trial, Scenario scenario, RunFolder run, Evidence evidence) {
    List<String> contradictions = new ArrayList<>();
    for (Verdict verdict : Judgement.of(scenario, evidence).verdicts()) {
      Found certified = trial.promises().get(verdict.promise());
      Found found = Found.of(verdict);
      if (verdict.promise().equals(StepsCompleted.PROMISE)
          && trial.completed()
          && verdict.outcome() != Outcome.PASS) {
        contradictions.add(
            "%s: the certificate counts this trial as complete, but it is %s: %s"
                .formatted(run.path(), verdict.outcome().text(), verdict.words()));
      }
      if (certified != null
          && !agree(certified, found)
          && !lacksOnlyWait(certified, verdict)
          && !countsFromFirstFault(certified, verdict, scenario.promises(), Run.of(evidence))) {
        contradictions.add(
            "%s: %s is %s, but the certificate states %s"
                .formatted(run.path(), verdict.promise(), describe(found), describe(certified)));
      }
    }
    return contradictions;
  }

  /** Earlier releases recorded no time if an idle client was never served again. */
  static boolean lacksOnlyWait(Found certified, Verdict judged) {
    return certified.outcome() == Outcome.FAIL
        && certified.value().isEmpty()
        && judged.outcome() == Outcome.FAIL
        && judged.figures().stream().anyMatch(figure -> figure.name().equals("never served again"));
  }

  /** Earlier releases left out the part of an outage that lies before the first fault. */
  static boolean countsFromFirstFault(
      Found certified, Verdict judged, List<Check> promises, Run run) {
    return promises.stream()
        .anyMatch(check ->
            check instanceof WritesOut promise
                && promise.promise().equals(judged.promise())
                && Outage.beforeFirstFault(run).isPresent()
                && agree(certified, Found.of(promise.judgeSinceFirstFault(run))));
  }

  /** No result depends on the figure of an inconclusive verdict, and releases differ in it. */
  private static boolean agree(Found one, Found other) {
    boolean hasSameFigure =
        one.value().isPresent() == other.value().isPresent()
            && Math.abs(one.value().orElse(0) - other.value().orElse(0)) <= ROUNDING;
    return one.outcome() == other.outcome()
        && (hasSameFigure || one.outcome() == Outcome.INCONCLUSIVE);
  }

  private static String describe(Found found) {
    String outcome = found.outcome().text();
    return found.value().isPresent()
        ? outcome
            + (found.isLowerBound() ? " with at least " : " with ")
            + found.value().getAsDouble()
        : outcome;
  }

  /** How much of the evidence is there. */
  public String describe() {
    if (kept == 0) {
      return "no run folders were kept";
    }
    int judged = kept - missing.size();
    return judged == 0
        ? "not found next to the certificate (run folders kept: %d)".formatted(kept)
        : "%d of %d kept runs are present and unchanged, and were judged again"
            .formatted(judged, kept);
  }
}
