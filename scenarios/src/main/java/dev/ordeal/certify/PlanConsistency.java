package dev.ordeal.certify;

import dev.ordeal.certificate.Certification;
import dev.ordeal.certificate.FileKind;
import dev.ordeal.certificate.TestedFile;
import dev.ordeal.checks.Check;
import dev.ordeal.checks.Verdict;
import dev.ordeal.evidence.Sha256;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Values;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Detects an altered certification plan, by computing it again from its promises and from the text
 * of its objective.
 */
final class PlanConsistency {
  private PlanConsistency() {}

  /** The first thing in which {@code plan} contradicts itself; empty if there is none. */
  static Optional<String> contradiction(CertificationPlan plan) {
    if (plan.scenarios().isEmpty()
        || plan.trials() < 1
        || plan.trials() > Certification.MAX_TRIALS
        || plan.shard().of() < 1
        || plan.promises().stream().allMatch(promise -> promise.share().isEmpty())) {
      return Optional.of("the plan has no valid trials");
    }
    return plan.scenarios().stream()
        .flatMap(scenario -> ofPromises(plan, plan.promisesOf(scenario)).stream())
        .findFirst()
        .or(() -> ofObjective(plan));
  }

  /** The limits of a promise; empty if so many trials cannot show it. */
  static Optional<SamplingPlan> limits(Optional<Double> share, double confidence, int trials) {
    if (share.isEmpty()) {
      return Optional.of(SamplingPlan.everyTrial(trials));
    }
    boolean isPossible =
        share.get() > 0
            && share.get() < 1
            && confidence >= 0.5
            && confidence < 1
            && SamplingPlan.leastTrials(share.get(), confidence, 0, trials) <= trials;
    return isPossible
        ? Optional.of(SamplingPlan.of(share.get(), confidence, trials))
        : Optional.empty();
  }

  private static Optional<String> ofPromises(
      CertificationPlan plan, List<PlannedPromise> promises) {
    List<Check> checks = ObjectiveChecks.read(plan, promises).orElse(List.of());
    if (checks.size() != promises.size()) {
      return Optional.of("the planned promises are not valid");
    }
    for (int i = 0; i < checks.size(); i++) {
      PlannedPromise promise = promises.get(i);
      if (!checks.get(i).bound().equals(Verdict.normalBound(promise.bound()))) {
        return Optional.of(
            "%s %s does not match the recorded bound %s"
                .formatted(promise.name(), promise.terms(), promise.bound()));
      }
      Optional<SamplingPlan> limits = limits(promise.share(), plan.confidence(), plan.trials());
      if (limits.isEmpty()) {
        return Optional.of(
            "%s trials are too few to show %s".formatted(plan.trials(), promise.name()));
      }
      if (!limits.get().equals(promise.plan())) {
        return Optional.of(
            "the plan for %s is %s, but share and confidence give %s"
                .formatted(promise.name(), text(promise.plan()), text(limits.get())));
      }
    }
    return plan.inconclusiveLimit() == CertificationPlan.inconclusiveLimit(plan.promises())
        ? Optional.empty()
        : Optional.of("the limit of inconclusive trials does not match the promises");
  }

  private static String text(SamplingPlan limits) {
    return "%s trials (shown with up to %s missed, refuted with %s)"
        .formatted(limits.trials(), limits.missesAllowed(), limits.missesRefuting());
  }

  private static Optional<String> ofObjective(CertificationPlan plan) {
    for (TestedFile file : plan.files()) {
      if (!Sha256.of(file.text().getBytes(StandardCharsets.UTF_8)).equals(file.sha256())) {
        return Optional.of("the stored text of " + file.path() + " does not match its hash");
      }
    }
    // The text generated from options is not valid YAML if they have unusual characters.
    return plan.files().stream()
        .filter(file -> file.kind() == FileKind.OBJECTIVES)
        .findFirst()
        .flatMap(file ->
            LocatedYaml.read(file.path(), file.text(), new Problems())
                .flatMap(root -> ObjectiveForm.FILE.readPartly(root, new Problems()))
                .flatMap(objective -> difference(plan, objective, file))
                .map(what -> "the plan differs from " + file.path() + " in " + what));
  }

  private static Optional<String> difference(
      CertificationPlan plan, Values objective, TestedFile file) {
    Optional<List<PromisedShare>> promises = objective.get(ObjectiveForm.PROMISES);
    if (promises.isEmpty()) {
      return Optional.empty();
    }
    List<String> written =
        promises.get().stream()
            .map(each -> each.name() + each.terms() + each.share())
            .sorted()
            .toList();
    List<String> planned =
        plan.promisesOfObjective().stream()
            .map(each -> each.name() + each.terms() + each.share())
            .sorted()
            .toList();
    if (!written.equals(planned)) {
      return Optional.of("the promises");
    }
    if (objective.get(ObjectiveForm.CONFIDENCE, ObjectiveForm.USUAL_CONFIDENCE)
        != plan.confidence()) {
      return Optional.of("the confidence");
    }
    int trials =
        Objective.trials(
            promises.get().stream().flatMap(each -> each.share().stream()),
            plan.confidence(),
            objective.get(ObjectiveForm.MISSES, 0));
    if (trials != plan.trials()) {
      return Optional.of("the number of trials");
    }
    if (!objective
        .get(ObjectiveForm.VALID_FOR, ObjectiveForm.USUAL_VALIDITY)
        .equals(plan.validFor())) {
      return Optional.of("the validity period");
    }
    if (file.path().replaceFirst(".*/", "").equals(TestedFiles.OBJECTIVE)) {
      // Made from options, whose title and scenario are not quoted.
      return Optional.empty();
    }
    if (objective.get(ObjectiveForm.SCENARIOS, List.of()).size() != plan.scenarios().size()) {
      return Optional.of("the scenarios");
    }
    return objective.get(ObjectiveForm.OBJECTIVE, "").equals(plan.title())
        ? Optional.empty()
        : Optional.of("the title");
  }
}
