package dev.ordeal.assess;

import dev.ordeal.assess.advice.Weakness;
import dev.ordeal.assess.failures.FailureResult;
import dev.ordeal.assess.failures.RecoveryObjective;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.evidence.StoredJson;
import dev.ordeal.trials.SkippedScenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The results of {@code assess}, stored in {@value #FILE}, which is rewritten after every run.
 *
 * @param fingerprint of the files; an unfinished assessment continues only with the same
 * @param planned the number of failures that apply
 * @param advised the runs with all advice applied together
 * @param reference the same under the reference agent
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
    List<FailureResult> reference) {
  public static final String FILE = "assessment.json";
  static final int SCHEMA = 2;

  /**
   * @param notes what was imported from the files, and what was not
   */
  public record Tested(String cluster, List<String> assumptions, List<String> notes) {}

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
    return results.stream()
        .map(FailureResult::outcome)
        .reduce(results.size() < planned ? Outcome.INCONCLUSIVE : Outcome.PASS, Outcome::worse);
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
