package dev.ordeal.cli.results;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.evidence.StoredJson;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.OrdealVersion;
import dev.ordeal.trials.RepeatCommand;
import dev.ordeal.trials.SafetyJson;
import dev.ordeal.trials.SkippedScenario;
import dev.ordeal.world.TextFiles;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * {@code results.json}: what {@code trials} and {@code compare} found, beside their run folders.
 * {@code schema trials} prints its schema. Fields may be added, but are never renamed or removed.
 */
public final class TrialResults {
  public static final String FILE = RepeatCommand.RESULTS;
  private static final int SCHEMA = 1;
  private static final JsonMapper JSON =
      StoredJson.builder()
          .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
          .enable(SerializationFeature.INDENT_OUTPUT)
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .changeDefaultPropertyInclusion(
              value -> value.withValueInclusion(JsonInclude.Include.NON_ABSENT))
          .build();

  private TrialResults() {}

  /**
   * One trial.
   *
   * @param agent the agent with its times, as {@link RunResult#agentLabel} gives it
   * @param folder the name of its run folder; its path where several folders were judged together
   * @param outcome empty if it could not be run, for the reason in {@code failure}
   * @param verdict the outcome as printed for users
   */
  private record Row(
      String scenario,
      String title,
      String environment,
      String agent,
      Optional<String> store,
      String world,
      long seed,
      String folder,
      double durationSeconds,
      String repeat,
      Optional<Outcome> outcome,
      Optional<String> verdict,
      Optional<Boolean> asExpected,
      Optional<String> failure,
      List<SafetyJson> safety,
      List<String> notTested,
      boolean overloaded,
      List<PromiseResult> promises) {
    static Row of(RunResult result, String folder) {
      Optional<Outcome> outcome = result.judgement().map(judgement -> judgement.outcome());
      return new Row(
          result.scenario(),
          result.title(),
          result.environment(),
          result.agentLabel(),
          result.store(),
          result.world(),
          result.seed(),
          folder,
          result.duration().toNanos() / 1e9,
          result.repeat(),
          outcome,
          outcome.map(Outcome::text),
          result.judgement().map(judgement -> judgement.surprises().isEmpty()),
          Optional.of(result.failure()).filter(failure -> !failure.isEmpty()),
          SafetyJson.of(result.safety()),
          result.safety().notTested(),
          result.safety().overload().isPresent(),
          result.judgement().stream()
              .flatMap(judgement -> judgement.verdicts().stream())
              .map(PromiseResult::of)
              .toList());
    }
  }

  private record PromiseResult(
      String promise,
      String bound,
      Outcome outcome,
      String verdict,
      String words,
      List<Figure> figures) {
    static PromiseResult of(Verdict verdict) {
      return new PromiseResult(
          verdict.promise(),
          verdict.bound(),
          verdict.outcome(),
          verdict.outcome().text(),
          verdict.words(),
          verdict.figures().stream().filter(Figure::hasValue).toList());
    }
  }

  /**
   * The content of the file.
   *
   * @param planned the number of trials that were to be run
   */
  public static String json(List<RunResult> all, List<SkippedScenario> skipped, int planned) {
    return json(all, skipped, planned, TrialResults::nameOf);
  }

  /**
   * The same for trials of several folders.
   *
   * @param shown what to print for each run folder
   */
  public static String json(
      List<RunResult> all,
      List<SkippedScenario> skipped,
      int planned,
      Function<Path, String> shown) {
    Map<String, Object> content = new LinkedHashMap<>();
    content.put(StoredJson.VERSION, SCHEMA);
    content.put("ordeal", OrdealVersion.text());
    content.put("planned", planned);
    content.put(
        "trials",
        all.stream().map(result -> Row.of(result, shown.apply(result.folder()))).toList());
    if (!skipped.isEmpty()) {
      content.put("skipped", skipped);
    }
    return JSON.writeValueAsString(content);
  }

  public static String nameOf(Path folder) {
    return String.valueOf(folder.getFileName());
  }

  /**
   * Writes the file.
   *
   * @param planned the number of trials that were to be run
   * @param folder the folder of the run folders
   */
  public static void write(
      List<FinishedTrial> all, List<SkippedScenario> skipped, int planned, Path folder) {
    String json = json(all.stream().map(RunResult::of).toList(), skipped, planned);
    TextFiles.save(folder.resolve(FILE), json + "\n");
  }

  /** What is needed to judge the trials again. */
  record Stored(int planned, List<StoredTrial> trials, Optional<List<SkippedScenario>> skipped) {
    Stored {
      trials = List.copyOf(trials);
    }
  }

  /** One trial of the file; {@code failure} explains why it could not be run. */
  record StoredTrial(
      String scenario, String agent, long seed, String folder, Optional<String> failure) {}

  /**
   * Reads the file.
   *
   * @throws dev.ordeal.evidence.UnreadableEvidence with the position, when it is damaged or newer
   */
  static Stored read(Path folder) {
    return StoredJson.read(folder.resolve(FILE), JSON, Stored.class, SCHEMA);
  }
}
