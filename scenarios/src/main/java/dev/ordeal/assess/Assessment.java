package dev.ordeal.assess;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.ordeal.assess.advice.Weakness;
import dev.ordeal.assess.failures.FailureResult;
import dev.ordeal.assess.failures.Forecast;
import dev.ordeal.assess.failures.RecoveryObjective;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Patch;
import dev.ordeal.assess.input.UnappliedSetting;
import dev.ordeal.checks.Outcome;
import dev.ordeal.evidence.StoredJson;
import dev.ordeal.trials.SkippedScenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The results of {@code assess}, stored in {@value #FILE}, which is rewritten after every run.
 *
 * @param fingerprint of the files; an unfinished assessment continues only with the same
 * @param planned the number of failures that apply
 * @param advised the runs with all advice applied together
 * @param reference the same under the reference agent
 * @param review absent before format 3, as are {@code change} and {@code series}
 */
public record Assessment(
    int schema,
    String ordeal,
    String fingerprint,
    boolean finished,
    Tested tested,
    RecoveryObjective objective,
    int planned,
    List<FailureResult> results,
    List<SkippedScenario> skipped,
    List<Weakness> weaknesses,
    List<FailureResult> advised,
    List<FailureResult> reference,
    Optional<Forecasts> review,
    Optional<Change> change,
    Optional<Series> series) {
  public static final String FILE = "assessment.json";
  static final int SCHEMA = 3;

  /**
   * @param notes what was imported from the files, and what was not
   */
  public record Tested(String cluster, List<String> assumptions, List<String> notes) {}

  /**
   * What the settings predict for each failure.
   *
   * @param isAlone whether no failure is run
   * @param isComplete whether all settings that the rules read were known
   * @param advised with all advice applied together
   */
  public record Forecasts(
      boolean isAlone, boolean isComplete, List<Forecast> asIs, List<Forecast> advised) {}

  /**
   * All advice together, without secrets.
   *
   * @param command for the dynamic settings of a running cluster; may be blank
   * @param apply the command that applies the patch; blank if none was written
   */
  public record Change(
      String shown, String command, String apply, List<Patch.Omission> omissions) {}

  /**
   * @param cluster its name
   * @param earlier the finished assessments of that cluster in the same folder, the oldest first
   */
  public record Series(String cluster, Instant date, List<Earlier> earlier) {}

  /**
   * @param folder relative to that of this assessment
   * @param worstOutage as it was shown
   */
  public record Earlier(
      Instant date, String folder, Outcome outcome, String worstOutage, String headline) {}

  /**
   * @param path the file, or its folder
   * @throws dev.ordeal.evidence.UnreadableEvidence if it is missing or damaged
   */
  public static Assessment read(Path path) {
    Path file = Files.isDirectory(path) ? path.resolve(FILE) : path;
    JsonNode tree =
        StoredJson.INDENTED.valueToTree(
            StoredJson.read(file, StoredJson.INDENTED, Assessment.class, SCHEMA));
    tree.findParents("remarks").forEach(result -> upgrade((ObjectNode) result));
    return StoredJson.INDENTED.treeToValue(tree, Assessment.class);
  }

  /** The results of older releases state their gap only in a remark. */
  private static void upgrade(ObjectNode result) {
    for (JsonNode remark : result.path("remarks")) {
      if (!result.has("gap") && remark.asString().startsWith("inconclusive: ")) {
        result.put("gap", FailureResult.Gap.OTHER.name());
      }
    }
  }

  public String json() {
    return StoredJson.INDENTED.writeValueAsString(this);
  }

  /** Of the cluster as it is. */
  public Outcome outcome() {
    if (weaknesses.stream().anyMatch(each -> review.isPresent() && each.misses(objective))) {
      return Outcome.FAIL;
    }
    boolean isOpen =
        isReviewOnly()
            ? !review.orElseThrow().isComplete || !unknown().isEmpty()
            : results.size() < planned;
    return results.stream()
        .map(FailureResult::outcome)
        .reduce(isOpen ? Outcome.INCONCLUSIVE : Outcome.PASS, Outcome::worse);
  }

  @JsonIgnore
  public boolean isReviewOnly() {
    return review.filter(Forecasts::isAlone).isPresent();
  }

  /** The settings whose effect the review cannot tell. */
  List<String> unknown() {
    return forecasts().stream().flatMap(each -> each.unknown().stream()).distinct().toList();
  }

  /** Why the review decides nothing, as a clause. */
  String whyOpen() {
    return unknown().isEmpty()
        ? "not all settings are known without a run"
        : unknown().stream()
            .map(UnappliedSetting::withOption)
            .collect(Collectors.joining(" and ", "the result depends on ", ""));
  }

  public List<Forecast> forecasts() {
    return review.map(Forecasts::asIs).orElse(List.of());
  }

  Optional<FailureResult> result(StandardFailure failure) {
    return results.stream().filter(each -> each.failure() == failure).findFirst();
  }

  /** Each result, or that with the advice if the failure was repeated. */
  List<FailureResult> best() {
    return results.stream()
        .map(before ->
            advised.stream()
                .filter(after -> after.failure() == before.failure())
                .findFirst()
                .orElse(before))
        .toList();
  }
}
