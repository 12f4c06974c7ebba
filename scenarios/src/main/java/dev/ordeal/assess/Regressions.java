package dev.ordeal.assess;

import dev.ordeal.assess.advice.Finding;
import dev.ordeal.assess.advice.Weakness;
import dev.ordeal.assess.failures.FailureResult;
import dev.ordeal.assess.failures.Forecast;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.RecoveryObjective;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.failures.Timings;
import dev.ordeal.checks.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How an assessment differs from an earlier one.
 *
 * @param found new harms, longer worst cases beyond the RTO, and outages that grew by more than two
 *     runs of the earlier settings can differ
 * @param unknown what could not be compared
 */
public record Regressions(List<String> found, List<String> unknown) {
  public static Regressions between(Assessment baseline, Assessment now) {
    var all = new Regressions(new ArrayList<>(), new ArrayList<>());
    all.compareReviews(baseline, now);
    if (now.isReviewOnly()) {
      if (!now.review().orElseThrow().isComplete()
          || !baseline.unknown().containsAll(now.unknown())) {
        all.unknown.add(now.whyOpen());
      }
      return all;
    }
    for (FailureResult before : baseline.results()) {
      if (isOptional(before.failure(), baseline, now)) {
        continue;
      }
      Optional<FailureResult> after = now.result(before.failure());
      after.ifPresent(result -> all.compare(baseline, before, result));
      if (after
          .filter(
              result -> result.outcome() != Outcome.INCONCLUSIVE && result.hasConclusiveOutage())
          .isEmpty()) {
        all.unknown.add(before.failure().word() + " has no conclusive result");
      }
    }
    now.results().stream()
        .filter(result -> !result.failure().isTargeted())
        .filter(result ->
            baseline.result(result.failure()).filter(FailureResult::hasConclusiveOutage).isEmpty())
        .forEach(
            result -> all.unknown.add(result.failure().word() + " has no result in the baseline"));
    return all;
  }

  /**
   * The reviews compare what a targeted failure shows. Releases without a review ran two failures
   * by default that no setting of Patroni decides.
   */
  private static boolean isOptional(StandardFailure failure, Assessment baseline, Assessment now) {
    return failure.isTargeted()
        || (baseline.review().isEmpty()
            && now.result(failure).isEmpty()
            && List.of(StandardFailure.FULL_DISK, StandardFailure.FROZEN_AGENT).contains(failure));
  }

  /** The settings predict the same every time, so any difference counts. */
  private void compareReviews(Assessment baseline, Assessment now) {
    if (baseline.review().isEmpty()) {
      if (now.isReviewOnly()) {
        unknown.add("the baseline has no review of the settings");
      }
      return;
    }
    for (Weakness weakness : now.weaknesses()) {
      if (weakness.misses(now.objective())
          && !weakness.rule().equals(Weakness.UNEXPLAINED)
          && baseline.weaknesses().stream()
              .noneMatch(
                  each -> each.rule().equals(weakness.rule()) && each.misses(now.objective()))
          && (weakness.risk().isPresent() || isPredictedInBoth(weakness, baseline, now))) {
        found.add("the settings: " + weakness.sentence());
      }
    }
    for (Forecast forecast : now.forecasts()) {
      if (now.result(forecast.failure()).isEmpty()) {
        baseline.forecasts().stream()
            .filter(each -> each.failure() == forecast.failure())
            .forEach(each ->
                compareWorstCases(
                    forecast.failure(), each.worstCase(), forecast.worstCase(), now.objective()));
      }
    }
  }

  /** A targeted failure has a forecast only if a harm is predicted. */
  private static boolean isPredictedInBoth(Weakness weakness, Assessment baseline, Assessment now) {
    return Finding.predictedBy(now.forecasts()).stream()
        .filter(weakness.findings()::contains)
        .filter(each -> !Finding.predictedBy(baseline.forecasts()).contains(each))
        .anyMatch(each ->
            each.failure().isTargeted()
                || baseline.forecasts().stream()
                    .anyMatch(earlier -> earlier.failure() == each.failure()));
  }

  private void compareWorstCases(
      StandardFailure failure,
      Optional<Double> before,
      Optional<Double> after,
      RecoveryObjective objective) {
    if (before.isPresent()
        && after.filter(time -> time > before.get() && objective.isExceededBy(time)).isPresent()) {
      found.add(
          "%s: the worst case is %s instead of %s"
              .formatted(
                  failure.word(), Timings.text(after.orElseThrow()), Timings.text(before.get())));
    }
  }

  private void compare(Assessment baseline, FailureResult before, FailureResult after) {
    String name = after.failure().word() + ": ";
    compareWorstCases(after.failure(), before.worstCase(), after.worstCase(), baseline.objective());
    for (Harm harm : after.harms()) {
      boolean isNew =
          switch (harm) {
            case TOO_SLOW -> before.worstCase().isPresent() && before.rulesOut(Harm.AT_RISK);
            // Whether a replica lacks the last commit is a matter of chance in most failures.
            case LOST_WRITES, NOT_RECOVERED ->
                !before.has(harm)
                    && !(after.failure().waitsForLease()
                        && baseline
                            .result(StandardFailure.LAGGING_REPLICATION)
                            .filter(lag -> lag.has(harm))
                            .isPresent());
            case AT_RISK -> before.rulesOut(harm);
            default -> !before.has(harm);
          };
      if (isNew) {
        found.add(name + harm.clause());
      }
    }
    if (before.exactOutage().isPresent()
        && after.outage().isPresent()
        && !before.has(Harm.NO_WRITES)
        && after.outage().get() > before.outage().get() + before.timings().spread()) {
      found.add(
          "%s%s without writes instead of %s; runs can differ by %s"
              .formatted(
                  name,
                  after.outageText().orElseThrow(),
                  Timings.text(before.outage().get()),
                  Timings.text(before.timings().spread())));
    }
  }

  public Outcome outcome() {
    return !found.isEmpty()
        ? Outcome.FAIL
        : unknown.isEmpty() ? Outcome.PASS : Outcome.INCONCLUSIVE;
  }

  public List<String> lines() {
    return outcome() == Outcome.PASS
        ? List.of("No regression against the baseline.")
        : Stream.concat(
                found.stream().map("Regression in "::concat),
                unknown.stream().map("Not compared: "::concat))
            .toList();
  }
}
