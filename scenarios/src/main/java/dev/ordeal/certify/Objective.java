package dev.ordeal.certify;

import dev.ordeal.language.Scenario;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A valid objective: which promises are to be shown in which scenarios.
 *
 * @param file the objective file; empty if the objective is from the command line
 * @param text the text of that file, or what it would be
 * @param scenarios at least one, all in the same environment; their promises are those of the
 *     objective, in its order, and then their own safety promises
 * @param promises in the order of the file
 * @param missesAllowed how many trials may miss the strictest promise
 */
public record Objective(
    Optional<Path> file,
    String text,
    String title,
    List<ScenarioFile> scenarios,
    List<Promised> promises,
    double confidence,
    int missesAllowed,
    Duration validFor) {
  public Objective {
    scenarios = List.copyOf(scenarios);
    promises = List.copyOf(promises);
  }

  /**
   * A scenario and its file.
   *
   * @param safety its own promises that stay in force
   */
  public record ScenarioFile(Path path, Scenario scenario, List<Promised> safety) {
    /** The file name without extension. */
    public String name() {
      return String.valueOf(path.getFileName()).replaceFirst("\\.ya?ml$", "");
    }
  }

  /**
   * A promise to be shown.
   *
   * @param name {@code writes-out}
   * @param terms in the scenario language, {@code { at-most: 30s }}
   * @param bound as text
   * @param share the share of trials in which it holds; empty for every trial
   */
  public record Promised(String name, String terms, String bound, Optional<Double> share) {}

  /** The number of trials of each scenario: as many as the strictest promise needs. */
  public int trials() {
    return trials(
        promises.stream().flatMap(promise -> promise.share().stream()), confidence, missesAllowed);
  }

  static int trials(Stream<Double> shares, double confidence, int missesAllowed) {
    return shares
        .mapToInt(share ->
            SamplingPlan.leastTrials(share, confidence, missesAllowed, Integer.MAX_VALUE / 4))
        .max()
        .orElseThrow();
  }

  /** How many of those trials may miss a promise. */
  public SamplingPlan plan(Promised promise) {
    int trials = trials();
    return promise
        .share()
        .map(share -> SamplingPlan.of(share, confidence, trials))
        .orElseGet(() -> SamplingPlan.everyTrial(trials));
  }
}
