package dev.ordeal.certify;

import dev.ordeal.certificate.KeptEvidence;
import dev.ordeal.certificate.TrialRecord;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.evidence.Sha256;
import dev.ordeal.evidence.StoredJson;
import dev.ordeal.evidence.UnreadableEvidence;
import dev.ordeal.safety.Found;
import dev.ordeal.safety.Safety;
import dev.ordeal.trials.StoredVerdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The run folders that a certification has kept, as a source for its certificate. */
public final class KeptRuns {
  private KeptRuns() {}

  /** The folder of the certification that has kept {@code run}; empty if it is in none. */
  public static Optional<Path> certificationOf(Path run) {
    Path absolute = run.toAbsolutePath().normalize();
    return Optional.of(absolute.resolve("../..").normalize())
        .filter(folder -> absolute.startsWith(folder.resolve("evidence")))
        .filter(CertificationState::isIn);
  }

  /**
   * Lost writes and split brain in the trial of a run folder. What was seen in an attempt that was
   * cut off counts too: running the trial again must not hide it.
   */
  public static Safety safety(Path run) {
    return safety(run, safetyOfAttempt(run));
  }

  /** The same, if the evidence in the folder is known to show {@code last}. */
  static Safety safety(Path run, Safety last) {
    Safety first = safetyOfAttempt(run.resolveSibling(run.getFileName() + UnrecordedTrial.ASIDE));
    return last.withViolationsOf(first);
  }

  static Safety safetyOfAttempt(Path run) {
    try {
      return Safety.of(new RunFolder(run).read());
    } catch (UnreadableEvidence noEvidence) {
      return Safety.UNKNOWN;
    }
  }

  /**
   * Why a kept run is not the one that was recorded; empty if it is.
   *
   * @param sha256 the recorded hash of its checksums
   */
  public static List<String> changes(RunFolder run, String sha256) {
    Optional<String> found = run.sha256();
    return found.equals(Optional.of(sha256))
        ? run.changesOfAllFiles()
        : List.of(
            "%s:1:1: SHA256SUMS was modified: its hash is %s, but the trial was recorded with %s"
                .formatted(
                    run.path(), found.map(Sha256::brief).orElse("none"), Sha256.brief(sha256)));
  }

  /**
   * The content to be signed, with the lost writes and split brain that the kept runs in {@code
   * folder} show. Trials of older releases have recorded none.
   *
   * @throws UnreadableEvidence when a kept run was changed, or has other verdicts, lost writes or
   *     split brain than its trial
   */
  public static CertificationState.Content checked(
      CertificationState.Content content, Path folder) {
    List<StoredTrial> trials = new ArrayList<>();
    for (StoredTrial stored : content.trials()) {
      Optional<KeptEvidence> kept =
          stored.trial().kept().filter(each -> Files.isDirectory(folder.resolve(each.path())));
      String place = folder.resolve(CertificationState.TRIALS) + ":" + (trials.size() + 1) + ":1";
      trials.add(
          kept.map(each -> stored.with(checked(content.plan(), stored, each, folder, place)))
              .orElse(stored));
    }
    return new CertificationState.Content(content.plan(), trials);
  }

  private static TrialRecord checked(
      CertificationPlan plan, StoredTrial stored, KeptEvidence kept, Path folder, String place) {
    TrialRecord trial = stored.trial();
    var run = new RunFolder(folder.resolve(kept.path()));
    List<String> changes = changes(run, kept.sha256());
    if (!changes.isEmpty()) {
      throw new UnreadableEvidence(changes.getFirst());
    }
    if (Files.isRegularFile(run.description())) {
      String world =
          StoredJson.read(run.description(), StoredJson.PARTIAL, RunDescription.class, Event.SCHEMA)
              .world();
      if (!world.equals(plan.world())) {
        throw DerivedResults.contradiction(
            place,
            "the world of %s is %s, but the plan has %s"
                .formatted(run.path(), world, plan.world()));
      }
    }
    for (Verdict verdict : recordedVerdicts(run)) {
      Found found = trial.promises().get(verdict.promise());
      if (found != null
          && (found.outcome() != verdict.outcome()
              || found.value().stream()
                  .anyMatch(value ->
                      verdict.figures().stream().noneMatch(figure -> figure.value() == value)))) {
        throw DerivedResults.contradiction(
            place,
            "the verdict on %s differs from that in %s"
                .formatted(verdict.promise(), run.path().resolve(RunFolder.VERDICT)));
      }
    }
    Safety evaluated = safety(run.path());
    Safety recorded = trial.safety().orElse(evaluated);
    // The attempt that was cut off may have been removed since, with the violations that it showed.
    Safety shown = stored.cutOff() ? evaluated.withViolationsOf(recorded) : evaluated;
    requireSame("lost writes", recorded.lostWrites(), shown.lostWrites(), run, place);
    requireSame("primaries at once", recorded.leaders(), shown.leaders(), run, place);
    if (recorded.details().isPresent()) {
      requireSame(
          "lost writes of the application",
          recorded.applicationLoss(),
          shown.applicationLoss(),
          run,
          place);
    }
    // Records of earlier releases have no such figure, or measured it differently.
    if (recorded.details().isPresent()
        && !recorded.degradedSeconds().equals(evaluated.degradedSeconds())) {
      throw DerivedResults.contradiction(
          place, "the time of degraded service differs from that in " + run.path());
    }
    return trial.with(
        new Safety(
            recorded.lostWrites(), recorded.leaders(), shown.degradedSeconds(), shown.details()));
  }

  /**
   * Releases differ in the figure of an inconclusive verdict, and in whether a refused operation
   * leaves a fact unknown.
   */
  private static void requireSame(
      String what, Found recorded, Found shown, RunFolder run, String place) {
    if (recorded.outcome() == Outcome.INCONCLUSIVE && shown.outcome() == Outcome.PASS) {
      return;
    }
    if (recorded.outcome() != shown.outcome()
        || (shown.outcome() != Outcome.INCONCLUSIVE && !recorded.value().equals(shown.value()))) {
      throw DerivedResults.contradiction(
          place,
          "%s are recorded as %s, but %s shows %s"
              .formatted(what, text(recorded), run.path(), text(shown)));
    }
  }

  private static String text(Found found) {
    return found.outcome() == Outcome.INCONCLUSIVE || found.value().isEmpty()
        ? "unknown"
        : "%s (%s)".formatted(Math.round(found.value().getAsDouble()), found.outcome().text());
  }

  /** The verdicts that a run got at its end; none if it has no {@code verdict.json}. */
  public static List<Verdict> recordedVerdicts(RunFolder run) {
    Path file = run.path().resolve(RunFolder.VERDICT);
    return Files.isRegularFile(file) ? StoredVerdict.verdictsIn(file) : List.of();
  }
}
