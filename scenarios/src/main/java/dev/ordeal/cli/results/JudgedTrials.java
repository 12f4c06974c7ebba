package dev.ordeal.cli.results;

import dev.ordeal.analysis.CoverageNotes;
import dev.ordeal.engine.Judgement;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.evidence.StoredJson;
import dev.ordeal.trials.AgentChoice;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.KeptEnvironment;
import dev.ordeal.trials.RepeatCommand;
import dev.ordeal.trials.Simulation;
import dev.ordeal.trials.SimulationDelays;
import dev.ordeal.trials.SkippedScenario;
import dev.ordeal.trials.TrialSet;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The trials in folders of {@code trials} or {@code compare}, judged again from the evidence of
 * each.
 *
 * @param planned the number of trials that were to be run
 * @param failed the number of trials without evidence, because they could not be run
 */
public record JudgedTrials(
    int planned, int failed, List<FinishedTrial> all, List<SkippedScenario> skipped) {
  /**
   * The name of a trial's run folder: scenario, agent with its times, world, seed. Those of single
   * runs begin with their time.
   */
  private static final Pattern TRIAL =
      Pattern.compile("(?!\\d{8}-\\d{6}-).+-(reference|patroni)-.*\\d");

  public JudgedTrials {
    all = List.copyOf(all);
  }

  /** Whether {@code folder} holds the results of several trials. */
  public static boolean areIn(Path folder) {
    return hasResults(folder) || !runsWithoutResults(folder).isEmpty();
  }

  private static boolean hasResults(Path folder) {
    return Files.isRegularFile(folder.resolve(TrialResults.FILE));
  }

  /**
   * The run folders in a folder of the first release, which wrote no results beside them. The kept
   * runs of a certification are no such trials: they are all its misses, and only a sample of the
   * rest.
   */
  private static List<Path> runsWithoutResults(Path folder) {
    Path absolute = folder.toAbsolutePath().normalize();
    if (!Files.isDirectory(folder)
        || isRun(folder)
        || Files.exists(absolute.resolveSibling(RepeatCommand.CERTIFICATION))) {
      return List.of();
    }
    try (Stream<Path> inside = Files.list(folder)) {
      return inside
          .filter(run -> TRIAL.matcher(TrialResults.nameOf(run)).matches() && isRun(run))
          .sorted()
          .toList();
    } catch (IOException error) {
      throw new UncheckedIOException("could not read " + folder, error);
    }
  }

  private static boolean isRun(Path folder) {
    return Files.isRegularFile(new RunFolder(folder).description());
  }

  /** Reconstructs the results. Trials that left no run folder are unknown. */
  private static TrialResults.Stored withoutResults(Path folder) {
    List<TrialResults.StoredTrial> trials = new ArrayList<>();
    for (Path path : runsWithoutResults(folder)) {
      RunDescription run =
          StoredJson.read(
              new RunFolder(path).description(),
              StoredJson.PARTIAL,
              RunDescription.class,
              Event.SCHEMA);
      trials.add(
          new TrialResults.StoredTrial(
              run.scenarioFile(),
              RepeatCommand.agentWithTimes(run) + ", " + run.world(),
              run.seed(),
              TrialResults.nameOf(path),
              Optional.empty()));
    }
    trials.sort(Comparator.comparingLong(TrialResults.StoredTrial::seed));
    return new TrialResults.Stored(trials.size(), trials, Optional.empty());
  }

  /**
   * Adds up the trials of the same scenario, environment and agent.
   *
   * @param replacement judges all trials by the promises of this file instead of their own
   * @param errors receives a line for every trial that cannot be judged
   * @param each receives every judged run, whose evidence is not kept
   */
  public static JudgedTrials of(
      List<Path> folders, Optional<Path> replacement, List<String> errors, Consumer<JudgedRun> each)
      throws IOException {
    List<FinishedTrial> all = new ArrayList<>();
    Map<SetKey, TrialSet> sets = new HashMap<>();
    List<SkippedScenario> skipped = new ArrayList<>();
    int planned = 0;
    int failed = 0;
    Set<String> counted = new HashSet<>();
    for (Path folder : folders) {
      TrialResults.Stored stored =
          hasResults(folder) ? TrialResults.read(folder) : withoutResults(folder);
      planned += stored.planned();
      stored.skipped().ifPresent(skipped::addAll);
      for (TrialResults.StoredTrial trial : stored.trials()) {
        if (trial.failure().isPresent()) {
          failed++;
          continue;
        }
        // Only the name counts, so that a damaged file cannot point outside the folder.
        Path run = folder.resolve(Path.of(trial.folder()).getFileName());
        if (!counted.add(
            run.getFileName()
                + new RunFolder(run)
                    .sha256()
                    .orElseGet(() -> run.toAbsolutePath().normalize().toString()))) {
          // The folder is named twice, or is a copy of another.
          planned--;
          continue;
        }
        Optional<JudgedRun> judged = JudgedRun.of(run, replacement, errors);
        if (judged.isPresent()) {
          each.accept(judged.get());
          TrialSet set =
              sets.computeIfAbsent(SetKey.of(trial, judged.get()), _ -> set(judged.get()));
          Optional<Judgement> judgement = Optional.of(judged.get().judgement());
          all.add(new FinishedTrial(set, trial.seed(), run, judgement, "", judged.get().safety()));
        }
      }
    }
    return new JudgedTrials(planned, failed, all, skipped);
  }

  /**
   * Trials with the same key were run under the same conditions. Their plans may differ in paths,
   * which lead into each run's own folder.
   */
  private record SetKey(String scenario, String agent, String text, List<String> environment) {
    static SetKey of(TrialResults.StoredTrial trial, JudgedRun judged) throws IOException {
      RunDescription run = judged.evidence().run();
      Path file = judged.folder().resolve(run.scenarioFile());
      Path kept = KeptEnvironment.file(judged.folder(), run);
      return new SetKey(
          trial.scenario(),
          trial.agent(),
          Files.readString(file),
          List.of(
              run.environment(),
              Files.exists(kept) ? Files.readString(kept) : "",
              run.environmentFile().orElse(""),
              run.store().orElse(""),
              run.versions().getOrDefault(CoverageNotes.DATA, "")));
    }
  }

  /** The set to which the trial belongs, under the agent that run it. */
  private static TrialSet set(JudgedRun judged) {
    var run = judged.evidence().run();
    Optional<SimulationDelays> delays =
        run.world().equals(Simulation.WORLD)
            ? Optional.of(SimulationDelays.shipped())
            : Optional.empty();
    Path file = judged.folder().resolve(run.scenarioFile());
    return TrialSet.of(
            file,
            // Agents of a mixed environment are those of the scenario.
            AgentChoice.under(
                    Optional.of(RepeatCommand.agentWithTimes(run)),
                    judged.scenario(),
                    new Problems())
                .orElse(judged.scenario()),
            delays)
        .on(RepeatCommand.environment(run, file), run.store());
  }
}
