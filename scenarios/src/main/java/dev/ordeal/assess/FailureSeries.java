package dev.ordeal.assess;

import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.FailureResult;
import dev.ordeal.assess.failures.FailureScenarios;
import dev.ordeal.assess.failures.RunReading;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.failures.Timings;
import dev.ordeal.assess.input.PatchedCopy;
import dev.ordeal.engine.Judgement;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.drill.Drill;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.language.DeliberateLoss;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.promises.Capability;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.Reuse;
import dev.ordeal.trials.Simulation;
import dev.ordeal.trials.SkippedScenario;
import dev.ordeal.trials.TrialSeries;
import dev.ordeal.trials.TrialSet;
import dev.ordeal.world.AtomicFile;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.IntConsumer;

/** The standard failures on one environment: their scenario files and their runs, in one folder. */
final class FailureSeries {
  final SequencedMap<StandardFailure, TrialSet> sets = new LinkedHashMap<>();
  final List<SkippedScenario> skipped = new ArrayList<>();
  private final Path folder;
  private final Assessor.Request request;
  private final PatchedCopy copy;
  private final FailureScenarios scenarios;
  private final Situation situation;

  /**
   * @param situation the cluster with the advice that {@code copy} has
   */
  FailureSeries(
      Path folder,
      Assessor.Request request,
      PatchedCopy copy,
      FailureScenarios scenarios,
      Situation situation) {
    this.folder = folder;
    this.request = request;
    this.copy = copy;
    this.scenarios = scenarios;
    this.situation = situation;
  }

  /** Writes its scenario file, or notes why it does not apply. */
  void add(StandardFailure failure) throws IOException {
    Path file = Files.createDirectories(folder).resolve(failure.word() + ".yaml");
    Path environment = copy.environment().toAbsolutePath().normalize();
    boolean isBeside =
        environment
            .resolveSibling(folder.getFileName())
            .equals(folder.toAbsolutePath().normalize());
    AtomicFile.save(
        file,
        scenarios.text(
            failure,
            isBeside ? "../" + environment.getFileName() : environment.toString(),
            copy.reconfigure()));
    var problems = new Problems();
    Optional<Scenario> scenario =
        ScenarioReader.read(file, problems)
            .filter(each -> Simulation.suitsWorld(each, request.simulated(), problems));
    if (scenario.isEmpty()) {
      Files.delete(file);
      skipped.add(new SkippedScenario(failure.word(), problems.inOrder().getFirst().message()));
    } else if (scenarios.plan().offers(Capability.RUNNING_CLUSTER)
        && DeliberateLoss.isIn(scenario.get())
        && !request.mayLoseCommits()) {
      Files.delete(file);
      skipped.add(
          new SkippedScenario(
              failure.word(), "it would lose commits of your clients; see --confirm-data-loss"));
    } else {
      sets.put(failure, TrialSet.asWritten(file, scenario.get(), request.simulated()));
    }
  }

  /**
   * Runs those that have no result yet, until an interruption.
   *
   * @throws EnvironmentFailed if one cannot be run
   */
  void run(
      List<FailureResult> results,
      Optional<Drill> drill,
      Assessor.Progress progress,
      Countdown countdown,
      Runnable save) {
    List<StandardFailure> open = new ArrayList<>(sets.keySet());
    results.forEach(result -> open.remove(result.failure()));

    try (var series = new TrialSeries(folder, request.seed(), Reuse.SETTLED_CLUSTER, drill)) {
      IntConsumer next =
          _ -> {
            progress.begins(
                open.getFirst(),
                results.size() + 1,
                sets.size(),
                Optional.of(countdown.left()).filter(_ -> !request.simulated()));
            run(series, open.removeFirst())
                .ifPresent(result -> {
                  keep(result, results);
                  save.run();
                  progress.ended(result);
                  if (result.gap().equals(Optional.of(FailureResult.Gap.NO_ROUTE))) {
                    skip(open, "writes do not pass even without a failure");
                    series.requestEnd();
                  }
                });
          };
      progress.interruptibly(series, () -> series.repeat(open.size(), next));
    }
  }

  private void skip(List<StandardFailure> failures, String reason) {
    for (StandardFailure failure : failures) {
      sets.remove(failure);
      skipped.add(new SkippedScenario(failure.word(), reason));
    }
  }

  /** The only failure stays inconclusive, since nothing would be left to judge. */
  private void keep(FailureResult result, List<FailureResult> results) {
    Optional<String> reason = result.reasonToSkip();
    if (reason.isPresent() && sets.size() > 1) {
      skip(List.of(result.failure()), reason.get());
    } else {
      results.add(result);
    }
  }

  private Optional<FailureResult> run(TrialSeries series, StandardFailure failure) {
    TrialSet set = Objects.requireNonNull(sets.get(failure));
    long seed = request.seed() + failure.ordinal();
    // An interrupted attempt may have left its folder.
    while (Files.exists(folder.resolve(set.folder(seed)))) {
      seed++;
    }
    FinishedTrial trial = series.attempt(set, seed, List.of());
    if (series.isInterrupted()) {
      return Optional.empty();
    }
    Judgement judgement =
        trial
            .judgement()
            .orElseThrow(() ->
                new EnvironmentFailed("could not run " + failure.word() + ": " + trial.failure()));
    Evidence evidence = new RunFolder(trial.folder()).read();
    Timings timings =
        scenarios
            .timings()
            .with(
                copy.reconfigure().isPresent() ? Map.of() : evidence.run().agentTiming(),
                evidence.run().proxyChecks());
    return Optional.of(
        new RunReading(evidence, judgement, request.objective())
            .result(
                failure,
                folder.getFileName() + "/" + trial.folder().getFileName(),
                timings,
                situation.commitMode())
            .without(situation.subject().unappliedIn(failure)));
  }
}
