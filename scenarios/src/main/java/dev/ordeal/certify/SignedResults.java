package dev.ordeal.certify;

import dev.ordeal.certificate.CertificateText;
import dev.ordeal.certificate.Certification;
import dev.ordeal.certificate.Certification.InEveryTrial;
import dev.ordeal.certificate.Certification.Plan;
import dev.ordeal.certificate.Distribution;
import dev.ordeal.certificate.Promise;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Verifies the plan and the results of a signed certificate, by computing them again from its
 * trials. A signature only shows who made the claims; this shows that they follow from the data.
 *
 * @param derived equal to the signed results, except that the limits of quantiles are always
 *     one-sided
 */
public record SignedResults(CertificationPlan plan, DerivedResults derived) {
  /**
   * Derives the results of {@code signed}, and compares them with those that it states.
   *
   * @param file the certificate, for messages
   * @throws dev.ordeal.evidence.UnreadableEvidence when the certificate contradicts itself
   */
  public static SignedResults of(Certification signed, Path file) {
    String place = file + ":1:1";
    if (signed.objectives().isEmpty()) {
      throw DerivedResults.contradiction(place, "the plan has no valid trials");
    }
    CertificationPlan plan = plan(signed);
    List<StoredTrial> trials =
        signed.trials().stream()
            .map(trial ->
                new StoredTrial(
                    trial, new TreeMap<>(), signed.started(), 0, false, Optional.empty()))
            .toList();
    List<Promise> promises = signed.promises();
    DerivedResults derived =
        DerivedResults.of(
            new CertificationState.Content(plan, trials),
            (scenario, planned) ->
                promises.stream()
                    .filter(each ->
                        each.scenario().equals(scenario) && each.name().equals(planned.name()))
                    .map(Promise::unit)
                    .findFirst()
                    .orElse("1"),
            signed.hasCertainty(),
            file,
            _ -> place);
    difference(signed, derived)
        .ifPresent(what -> {
          throw DerivedResults.contradiction(place, what);
        });
    return new SignedResults(plan, derived);
  }

  /** All scenarios have the promises of the objective, so those of the first one are used. */
  private static CertificationPlan plan(Certification signed) {
    Certification.Objective first = signed.objectives().getFirst();
    String scenario = first.promise().scenario();
    List<PlannedPromise> promises =
        Stream.concat(
                signed.objectives().stream()
                    .filter(each -> each.promise().scenario().equals(scenario))
                    .map(each ->
                        planned(
                            each.promise(), Optional.of(each.share()), Optional.empty(), first)),
                signed.inEveryTrial().stream()
                    .filter(each ->
                        each.ofScenario().isPresent() || each.promise().scenario().equals(scenario))
                    .map(each ->
                        planned(
                            each.promise(),
                            Optional.empty(),
                            each.ofScenario().map(_ -> each.promise().scenario()),
                            first)))
            .toList();
    return new CertificationPlan(
        "",
        signed.name(),
        signed.started(),
        Duration.between(signed.ended(), signed.validUntil()),
        signed.tested().world(),
        signed.tested().agent(),
        signed.firstSeed(),
        first.trialsPlanned(),
        first.confidence(),
        CertificationPlan.inconclusiveLimit(promises),
        promises,
        signed.promises().stream().map(Promise::scenario).distinct().toList(),
        signed.tested().files(),
        Shard.ALL,
        Optional.empty(),
        signed.plan().flatMap(Plan::earlierAttempts));
  }

  /** A promise without possible limits is reported by {@link PlanConsistency}. */
  private static PlannedPromise planned(
      Promise promise,
      Optional<Double> share,
      Optional<String> scenario,
      Certification.Objective first) {
    SamplingPlan limits =
        PlanConsistency.limits(share, first.confidence(), first.trialsPlanned())
            .orElse(SamplingPlan.everyTrial(first.trialsPlanned()));
    return new PlannedPromise(
        promise.name(), promise.terms(), promise.bound(), share, limits, scenario);
  }

  private static Optional<String> difference(Certification signed, DerivedResults derived) {
    if (signed.objectives().size() != derived.objectives().size()
        || signed.inEveryTrial().size() != derived.inEveryTrial().size()) {
      return Optional.of("the scenarios do not all have the same promises");
    }
    for (int i = 0; i < signed.objectives().size(); i++) {
      Certification.Objective stated = signed.objectives().get(i);
      Certification.Objective computed = derived.objectives().get(i);
      boolean isSame =
          signed.schema() == 1
              ? withoutQuantiles(stated).equals(withoutQuantiles(computed))
              : stated.equals(computed);
      if (!isSame) {
        return Optional.of(
            "the stated result of %s does not match the trials, which give: %s (%s)"
                .formatted(
                    stated.promise().name(),
                    CertificateText.result(computed.result()),
                    CertificateText.counts(computed)));
      }
    }
    for (int i = 0; i < signed.inEveryTrial().size(); i++) {
      InEveryTrial computed = derived.inEveryTrial().get(i);
      if (!computed.equals(signed.inEveryTrial().get(i))) {
        return Optional.of(
            "the stated result of %s does not match the trials, which give: %s"
                .formatted(computed.promise().name(), CertificateText.result(computed.result())));
      }
    }
    return Optional.empty();
  }

  /** Certificates of version 1 have two-sided limits. */
  private static Certification.Objective withoutQuantiles(Certification.Objective objective) {
    return new Certification.Objective(
        objective.promise(),
        objective.share(),
        objective.confidence(),
        objective.trialsPlanned(),
        objective.missesAllowed(),
        objective.trialsPlayed(),
        objective.misses(),
        objective.inconclusive(),
        objective.result(),
        objective
            .distribution()
            .map(found ->
                new Distribution(found.bound(), found.greatest(), List.of(), Optional.empty())));
  }
}
