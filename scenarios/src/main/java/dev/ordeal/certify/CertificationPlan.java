package dev.ordeal.certify;

import dev.ordeal.certificate.FileKind;
import dev.ordeal.certificate.TestedFile;
import dev.ordeal.certificate.TestedSetup;
import dev.ordeal.trials.OrdealVersion;
import dev.ordeal.trials.TrialSet;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Everything that is fixed before the first trial of a certification.
 *
 * @param ordeal the version of Ordeal
 * @param world {@code containers} or {@code simulated}
 * @param agent with its times
 * @param firstSeed the seed of the first trial of each scenario; each further one has the next
 * @param trials the number of trials of each scenario
 * @param inconclusiveLimit the number of inconclusive trials for one promise at which a scenario
 *     ends
 * @param scenarios the names of their files without extension
 * @param files with their paths from the working directory
 * @param sameCluster whether a trial reuses the cluster of the previous one; absent in plans of
 *     older releases, whose trials each began with a new one
 * @param earlierAttempts what the user declared about earlier certifications of the objective;
 *     absent in plans of older releases
 */
public record CertificationPlan(
    String ordeal,
    String title,
    Instant started,
    Duration validFor,
    String world,
    String agent,
    long firstSeed,
    int trials,
    double confidence,
    int inconclusiveLimit,
    List<PlannedPromise> promises,
    List<String> scenarios,
    List<TestedFile> files,
    Shard shard,
    Optional<Boolean> sameCluster,
    Optional<List<String>> earlierAttempts) {
  /** Kept run folders of trials in which every promise held, for each scenario. */
  private static final int SAMPLE = 10;

  public CertificationPlan {
    promises = List.copyOf(promises);
    scenarios = List.copyOf(scenarios);
    files = List.copyOf(files);
  }

  /**
   * The plan of a certification that begins now.
   *
   * @param sets the scenarios of {@code objective} with their agent, in the same order
   * @param isSameCluster see {@link dev.ordeal.trials.Reuse#CLUSTER}
   */
  public static CertificationPlan of(
      Objective objective,
      List<TrialSet> sets,
      long firstSeed,
      Shard shard,
      boolean isSameCluster,
      List<String> earlierAttempts,
      Instant started) {
    List<PlannedPromise> promises = new ArrayList<>();
    objective
        .promises()
        .forEach(promise -> promises.add(planned(objective, promise, Optional.empty())));
    for (Objective.ScenarioFile scenario : objective.scenarios()) {
      scenario
          .safety()
          .forEach(
              promise -> promises.add(planned(objective, promise, Optional.of(scenario.name()))));
    }
    return new CertificationPlan(
        OrdealVersion.text(),
        objective.title(),
        started,
        objective.validFor(),
        sets.getFirst().world(),
        sets.getFirst().agent().toString(),
        firstSeed,
        objective.trials(),
        objective.confidence(),
        inconclusiveLimit(promises),
        promises,
        sets.stream().map(TrialSet::name).toList(),
        TestedFiles.of(objective, sets),
        shard,
        isSameCluster ? Optional.of(true) : Optional.empty(),
        Optional.of(earlierAttempts));
  }

  private static PlannedPromise planned(
      Objective objective, Objective.Promised promise, Optional<String> scenario) {
    return new PlannedPromise(
        promise.name(),
        promise.terms(),
        promise.bound(),
        promise.share(),
        objective.plan(promise),
        scenario);
  }

  /** The promises of the objective, and the safety promises of this scenario. */
  public List<PlannedPromise> promisesOf(String scenario) {
    return promises.stream()
        .filter(promise -> promise.scenario().stream().allMatch(scenario::equals))
        .toList();
  }

  /** Without the safety promises of the scenarios. */
  List<PlannedPromise> promisesOfObjective() {
    return promises.stream().filter(promise -> promise.scenario().isEmpty()).toList();
  }

  /** That many misses would refute every promise, so the inconclusive trials decide the result. */
  static int inconclusiveLimit(List<PlannedPromise> promises) {
    return promises.stream()
        .mapToInt(promise -> promise.plan().missesRefuting())
        .max()
        .orElseThrow();
  }

  public boolean hasSameCluster() {
    return sameCluster.orElse(false);
  }

  /** The same plan with the trials of all shards. */
  CertificationPlan whole() {
    return with(files, Shard.ALL);
  }

  /**
   * The same plan with the paths that its files have in {@code now}, which may have been made in
   * another working directory.
   */
  public CertificationPlan locatedAs(CertificationPlan now) {
    return with(
        files.stream()
            .map(file ->
                now.files.stream()
                    .filter(each -> isSameFile(each, file) && each.sha256().equals(file.sha256()))
                    .findFirst()
                    .orElse(file))
            .toList(),
        shard);
  }

  private CertificationPlan with(List<TestedFile> otherFiles, Shard otherShard) {
    return new CertificationPlan(
        ordeal,
        title,
        started,
        validFor,
        world,
        agent,
        firstSeed,
        trials,
        confidence,
        inconclusiveLimit,
        promises,
        scenarios,
        otherFiles,
        otherShard,
        sameCluster,
        earlierAttempts);
  }

  /** Whether the run folder of a trial is kept although every promise held. */
  boolean isSampled(long seed) {
    return (seed - firstSeed) % Math.max(1, Math.ceilDiv(trials, SAMPLE)) == 0;
  }

  /**
   * Why the trials of this plan and those of {@code other} do not belong together; empty if they
   * do.
   */
  public Optional<String> differenceFrom(CertificationPlan other) {
    return ordeal.equals(other.ordeal)
        ? differenceBesideOrdeal(other)
        : Optional.of(
            "it was started with Ordeal %s, but this is %s".formatted(other.ordeal, ordeal));
  }

  /** As {@link #differenceFrom}, whatever version of Ordeal {@code other} began with. */
  Optional<String> differenceBesideOrdeal(CertificationPlan other) {
    for (TestedFile file : files) {
      List<TestedFile> before =
          other.files.stream().filter(each -> isSameFile(each, file)).toList();
      if (before.isEmpty()) {
        return Optional.of(file.path() + " was not part of it");
      }
      if (before.stream().noneMatch(each -> isUnchanged(file, each, other))) {
        return Optional.of(
            file.kind() == FileKind.CONFIGURATION
                ? "the environment was configured differently when it was started"
                : file.path() + " has changed since it was started");
      }
    }
    if (files.size() != other.files.size()) {
      return Optional.of("it was started with more files");
    }
    if (!earlierAttempts.orElse(List.of()).equals(other.earlierAttempts.orElse(List.of()))) {
      return Optional.of("it was started with a different --earlier-attempt");
    }
    if (ordeal.equals(other.ordeal)
        && summary().equals(other.summary())
        && !promises.equals(other.promises)) {
      return Optional.of("it was started with other safety promises");
    }
    String now = summary();
    String before = other.summary();
    return now.equals(before)
        ? Optional.empty()
        : Optional.of("it was started with %s, but this is %s".formatted(before, now));
  }

  private boolean isUnchanged(TestedFile now, TestedFile before, CertificationPlan other) {
    if (now.sha256().equals(before.sha256())) {
      return true;
    }
    // Another version writes other fields into a configuration; its source files are compared.
    return !ordeal.equals(other.ordeal)
        && (now.path().endsWith(TestedSetup.CONFIGURATION)
            || ProjectHashes.areSameIn(now, before)
            || TakenOverFiles.areSameIn(now, before)
            || TestedFiles.isReworded(now, before));
  }

  private static boolean isSameFile(TestedFile one, TestedFile other) {
    return one.kind() == other.kind() && name(one).equals(name(other));
  }

  private static String name(TestedFile file) {
    return file.path().replaceFirst(".*/", "").replaceFirst("\\.ya?ml$", "");
  }

  private String summary() {
    return "%d trials under %s, %s%s, first seed %d, for %s"
        .formatted(
            trials,
            agent,
            world,
            hasSameCluster() ? " with the same cluster" : "",
            firstSeed,
            promisesOfObjective().stream()
                .map(promise -> promise.name() + " " + promise.terms())
                .collect(Collectors.joining(", ")));
  }

  /** The names of the promises. */
  public List<String> promiseNames() {
    return promises.stream().map(PlannedPromise::name).distinct().toList();
  }
}
