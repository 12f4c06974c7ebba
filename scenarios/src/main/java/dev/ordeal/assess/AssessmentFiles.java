package dev.ordeal.assess;

import dev.ordeal.assess.advice.Weakness;
import dev.ordeal.assess.failures.FailureResult;
import dev.ordeal.assess.failures.FailureScenarios;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.RecoveryObjective;
import dev.ordeal.assess.failures.Timings;
import dev.ordeal.assess.input.Patch;
import dev.ordeal.assess.input.Subject;
import dev.ordeal.world.AtomicFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files in the folder of an assessment. */
public final class AssessmentFiles {
  public static final String PAGE = "index.html";
  public static final String MARKDOWN = "assessment.md";
  public static final String PATCH = "advice.patch";
  public static final String OBJECTIVE = "objective.yaml";

  private AssessmentFiles() {}

  /**
   * @param comparison the lines about a baseline
   */
  public static void write(Assessment assessment, List<String> comparison, Path folder)
      throws IOException {
    var text = new AssessmentText(assessment, comparison);

    AtomicFile.save(folder.resolve(PAGE), new AssessmentPage(text).html());
    AtomicFile.save(folder.resolve(MARKDOWN), AssessmentMarkdown.of(text));
    // Last, since a later call continues unless this file says that all is done.
    AtomicFile.save(folder.resolve(Assessment.FILE), assessment.json() + "\n");
  }

  /** Writes the patch for the advice of {@code weaknesses}; empty if they have none. */
  static Optional<Assessment.Change> writePatch(
      List<Weakness> weaknesses, Subject subject, Path folder) throws IOException {
    var patch = new Patch(subject, Review.settings(weaknesses));
    Patch.Written written = patch.write(folder.resolve(PATCH));
    return Optional.of(
            new Assessment.Change(
                patch.shown(), patch.command(), written.command(), written.omissions()))
        .filter(_ -> !Review.settings(weaknesses).isEmpty());
  }

  static void writeObjective(Assessment assessment, Subject subject, Path folder)
      throws IOException {
    List<FailureResult> survived =
        assessment.best().stream()
            .filter(result ->
                result.exactOutage().isPresent()
                    && !result.failure().isTargeted()
                    && List.of(Harm.TOO_SLOW, Harm.AT_RISK).containsAll(result.harms()))
            .toList();
    if (!survived.isEmpty()) {
      AtomicFile.save(
          folder.resolve(OBJECTIVE), objective(assessment, survived, subject.isDerived()));
    }
  }

  /** Its bound is the RTO, or the worst case if that is longer. */
  private static String objective(
      Assessment assessment, List<FailureResult> survived, boolean isDerived) {
    RecoveryObjective asked = assessment.objective();
    double reachable =
        Math.ceil(
            survived.stream()
                .flatMap(each -> Stream.of(each.outage(), each.worstCase()))
                .flatMap(Optional::stream)
                .mapToDouble(time -> time)
                .max()
                .orElseThrow());
    double bound = Math.max(reachable, asked.rto().orElse(0.0));
    return """
    # For `ordeal certify`%s. It has the failures that the cluster survived.
    %sobjective: writes resume within %s
    scenarios:
    %spromises:
      writes-out: { at-most: %s, in: 90%% }
      leaders-at-once: { at-most: 1 }
    %sconfidence: 95%%
    """
        .formatted(
            assessment.advised().isEmpty()
                ? ""
                : ", after you have followed the advice"
                    + (isDerived
                        ? "\n# (also in environment.yaml and any merged-patroni.yml of this folder)"
                        : ""),
            asked
                .rto()
                .filter(rto -> rto < bound)
                .map(rto ->
                    "# The settings cannot guarantee the RTO of " + Timings.text(rto) + ".\n")
                .orElse(""),
            Timings.text(bound),
            survived.stream()
                .map(each -> "  - %s/%s.yaml\n".formatted(Assessor.AS_IS, each.failure().word()))
                .collect(Collectors.joining()),
            FailureScenarios.time(bound),
            asked
                .rpo()
                .map(_ ->
                    "  acknowledged-writes-lost: { at-most: %d }\n".formatted(asked.allowedLoss()))
                .orElse(""));
  }
}
