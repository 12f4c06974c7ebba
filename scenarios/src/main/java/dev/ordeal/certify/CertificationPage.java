package dev.ordeal.certify;

import dev.ordeal.certificate.CertificateText;
import dev.ordeal.certificate.Certification;
import dev.ordeal.certificate.Certification.Objective;
import dev.ordeal.certificate.Certification.Result;
import dev.ordeal.certificate.Distribution;
import dev.ordeal.certificate.KeptEvidence;
import dev.ordeal.certificate.Promise;
import dev.ordeal.certificate.TestedSetup;
import dev.ordeal.certificate.TrialRecord;
import dev.ordeal.certificate.TrialSafety;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.engine.Judgement;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.evidence.UnreadableEvidence;
import dev.ordeal.language.Scenario;
import dev.ordeal.pages.PageFrame;
import dev.ordeal.pages.run.RunPage;
import dev.ordeal.pages.trials.ShownTrial;
import dev.ordeal.pages.trials.TrialGroup;
import dev.ordeal.pages.trials.TrialsPage;
import dev.ordeal.pages.trials.TrialsResult;
import dev.ordeal.pages.trials.TrialsResult.Finding;
import dev.ordeal.safety.RunSafety;
import dev.ordeal.safety.SafetyFinding;
import dev.ordeal.trials.RepeatCommand;
import dev.ordeal.trials.StoredPage;
import dev.ordeal.world.TextFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * {@code page.html} in the folder of a certification: the results, and what was measured in every
 * trial beside the promised bound. It links to the pages of the runs that were kept.
 */
public final class CertificationPage {
  private final CertificationState.Content content;
  private final Certification certification;
  private final Path folder;
  private final boolean hasEnded;

  private CertificationPage(
      CertificationState.Content content, Certification certification, Path folder) {
    this.content = content;
    this.certification = certification;
    this.folder = folder;
    hasEnded = new CertificationProgress(content.plan(), content.trials()).hasEnded();
  }

  /** Writes the page of a certification that may still go on, and returns the file. */
  public static Path write(Path folder) {
    CertificationState.Content content = KeptRuns.checked(CertificationState.read(folder), folder);
    return write(
        content,
        CertificationReport.of(content, folder, CertificationState.instrument(folder)),
        folder);
  }

  /**
   * Writes the page, and those of the kept runs that have none yet, lost writes or had split brain.
   *
   * @param certification made from {@code content}
   * @return the file
   */
  public static Path write(
      CertificationState.Content content, Certification certification, Path folder) {
    var page = new CertificationPage(content, certification, folder);
    page.writePagesOfRuns();
    Path file = folder.resolve(RunFolder.PAGE);
    TextFiles.save(file, TrialsPage.of(page.result(), page.groups()));
    return file;
  }

  /** Judges by the certification's promises, not by the scenario's own in the run folder. */
  private void writePagesOfRuns() {

    boolean quorum = new TestedSetup(certification).hasQuorum();
    for (TrialRecord trial : certification.trials()) {
      Optional<RunFolder> run = kept(trial);
      List<SafetyFinding> safety = safety(trial);
      // The pages of older releases do not state lost writes and split brain.
      if (run.isPresent()
          && (!Files.exists(page(run.get())) || !SafetyFinding.violations(safety).isEmpty())) {
        Scenario scenario = ObjectiveChecks.of(content.plan(), trial.scenario(), folder);
        read(run.get())
            .ifPresent(evidence ->
                StoredPage.write(
                    run.get(),
                    scenario,
                    evidence,
                    Judgement.of(scenario, evidence),
                    new RunPage.Details(
                        quorum,
                        trial.safety().isPresent()
                            ? TrialSafety.of(trial, content.plan().promiseNames())
                            : RunSafety.of(evidence, List.of()))));
      }
    }
  }

  private List<SafetyFinding> safety(TrialRecord trial) {
    return TrialSafety.findings(trial, content.plan().promiseNames());
  }

  private Optional<RunFolder> kept(TrialRecord trial) {
    return trial
        .kept()
        .map(KeptEvidence::path)
        .map(folder::resolve)
        .filter(Files::isDirectory)
        .map(RunFolder::new);
  }

  private static Path page(RunFolder run) {
    return run.path().resolve(RunFolder.PAGE);
  }

  /** Empty for a run that ended before its description was written. */
  private static Optional<Evidence> read(RunFolder run) {
    try {
      return Optional.of(run.read());
    } catch (UnreadableEvidence unreadable) {
      return Optional.empty();
    }
  }

  private TrialsResult result() {
    Result result = certification.result();
    List<Finding> findings = new ArrayList<>();
    certification
        .objectives()
        .forEach(each ->
            findings.add(
                finding(
                    each.result(),
                    CertificateText.objective(each),
                    each.trialsPlayed(),
                    each.misses(),
                    each.inconclusive())));
    certification
        .inEveryTrial()
        .forEach(each ->
            findings.add(
                finding(
                    each.result(),
                    CertificateText.inEveryTrial(each),
                    each.trialsPlayed(),
                    each.broken(),
                    each.inconclusive())));
    return new TrialsResult(
        hasEnded
            ? SafetyFinding.colour(outcome(result), TrialSafety.findings(certification))
            : Outcome.INCONCLUSIVE,
        hasEnded
            ? CertificateText.headline(certification)
            : CertificateText.headlineWithoutResult(certification),
        findings,
        CertificateText.title(certification),
        certification.trials().isEmpty() ? List.of() : TrialSafety.findings(certification));
  }

  /** Shown counts as held, and refuted as broken. */
  public static Outcome outcome(Result result) {
    return switch (result) {
      case SHOWN -> Outcome.PASS;
      case NOT_SHOWN -> Outcome.INCONCLUSIVE;
      case REFUTED -> Outcome.FAIL;
    };
  }

  private Finding finding(Result result, String promise, int trials, int misses, int inconclusive) {
    boolean isOpen = !hasEnded && result == Result.NOT_SHOWN;
    String missed =
        trials == 0
            ? "no trial yet"
            : "%d of %d trials missed it%s"
                .formatted(
                    misses,
                    trials,
                    inconclusive == 0 ? "" : ", " + inconclusive + " were inconclusive");
    return new Finding(
        outcome(result),
        isOpen ? "undecided" : CertificateText.result(result),
        promise,
        missed + (isOpen ? "; %d are planned".formatted(content.plan().trials()) : ""));
  }

  /** A distribution for each promise that has one, scenarios side by side. */
  private List<TrialGroup> groups() {
    return content.plan().promisesOfObjective().stream()
        .flatMap(promise ->
            certification.objectives().stream()
                .filter(objective -> objective.promise().name().equals(promise.name())))
        .flatMap(
            objective -> objective.distribution().stream().map(found -> group(objective, found)))
        .toList();
  }

  private TrialGroup group(Objective objective, Distribution distribution) {
    Promise promise = objective.promise();
    List<StoredTrial> trials =
        content.trials().stream()
            .filter(trial -> trial.trial().scenario().equals(promise.scenario()))
            .toList();
    return new TrialGroup(
        promise.name(),
        promise.scenario(),
        Optional.of(new TrialGroup.Limit(distribution.bound(), promise.bound())),
        spread(distribution, promise.unit()),
        trials.stream().map(trial -> shown(trial, promise)).toList(),
        0,
        repeat(trials),
        List.of());
  }

  private static String spread(Distribution distribution, String unit) {
    Stream<String> median =
        distribution.quantiles().stream()
            .filter(quantile -> quantile.share() == 0.5)
            .map(quantile -> "median " + quantile.figure(unit).text() + ", ");
    return median.findFirst().orElse("") + "maximum " + distribution.maximum(unit).text();
  }

  private ShownTrial shown(StoredTrial stored, Promise promise) {
    TrialRecord trial = stored.trial();
    return new ShownTrial(
        trial.seed(),
        kept(trial)
            .filter(run -> Files.exists(page(run)))
            .map(run -> PageFrame.link(slashes(folder.relativize(page(run))))),
        trial.outcome(),
        measured(stored, promise),
        safety(trial));
  }

  private static String slashes(Path path) {
    return path.toString().replace('\\', '/');
  }

  /** Only an outage has parts; other promises have figures that were not compared. */
  private static List<Figure> measured(StoredTrial stored, Promise promise) {
    if (promise.name().equals("writes-out")) {
      return stored.figures().getOrDefault(promise.name(), List.of());
    }
    return Stream.ofNullable(stored.trial().promises().get(promise.name()))
        .map(found -> found.figure(promise.unit()))
        .filter(Figure::hasValue)
        .map(
            figure -> new Figure(promise.name(), figure.value(), figure.unit(), figure.certainty()))
        .toList();
  }

  /** The command that repeats a kept trial; empty if no run folder exists. */
  private Optional<String> repeat(List<StoredTrial> trials) {
    return trials.stream()
        .flatMap(trial -> kept(trial.trial()).stream())
        .flatMap(
            run -> read(run).stream().map(evidence -> RepeatCommand.of(evidence.run(), run.path())))
        .findFirst();
  }
}
