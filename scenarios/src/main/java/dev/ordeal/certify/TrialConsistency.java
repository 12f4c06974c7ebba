package dev.ordeal.certify;

import dev.ordeal.certificate.TrialRecord;
import dev.ordeal.checks.ApplicationWrites;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.safety.Found;
import dev.ordeal.safety.Safety;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks recorded trials against their plan, each other and their own figures. */
final class TrialConsistency {
  /** A figure is converted to its unit, and may differ by this from what its check compared. */
  private static final double ROUNDING = 1e-9;

  private final CertificationPlan plan;
  private final DerivedResults.Units units;
  private final Set<String> seen = new HashSet<>();

  TrialConsistency(CertificationPlan plan, DerivedResults.Units units) {
    this.plan = plan;
    this.units = units;
  }

  /** The first contradiction in the next trial; empty if there is none. */
  Optional<String> contradiction(StoredTrial stored) {
    TrialRecord trial = stored.trial();
    return ofSeed(trial)
        .or(() -> ofOutcome(stored))
        .or(() -> ofPromises(stored))
        .or(() -> trial.safety().flatMap(safety -> ofSafety(trial, safety)))
        .map(what ->
            "the trial of %s with seed %s %s".formatted(trial.scenario(), trial.seed(), what));
  }

  private Optional<String> ofSeed(TrialRecord trial) {
    long index = trial.seed() - plan.firstSeed();
    if (!plan.scenarios().contains(trial.scenario())
        || index < 0
        || index >= plan.trials()
        || !plan.shard().has(index)) {
      return Optional.of("was not planned");
    }
    if (!seen.add(trial.scenario() + " " + trial.seed())) {
      return Optional.of("is recorded twice");
    }
    return trial
        .kept()
        .filter(kept -> !kept.path().endsWith("-" + trial.seed()))
        .map(kept -> "has the evidence of another trial, " + kept.path());
  }

  private static Optional<String> ofOutcome(StoredTrial stored) {
    TrialRecord trial = stored.trial();
    Outcome worst =
        trial.promises().values().stream()
            .map(Found::outcome)
            .reduce(trial.completed() ? Outcome.PASS : Outcome.INCONCLUSIVE, Outcome::worse);
    return worst == trial.outcome()
        ? Optional.empty()
        : Optional.of(
            "is recorded as %s, but its promises make it %s"
                .formatted(trial.outcome().text(), worst.text()));
  }

  private Optional<String> ofPromises(StoredTrial stored) {
    TrialRecord trial = stored.trial();
    for (PlannedPromise promise : plan.promisesOf(trial.scenario())) {
      Found found = trial.promises().get(promise.name());
      if (found == null) {
        // The default promise about an application has no verdict if nothing was read back.
        if (!trial.promises().isEmpty() && promise.scenario().isEmpty()) {
          return Optional.of("has no verdict on " + promise.name());
        }
        continue;
      }
      String unit = units.of(trial.scenario(), promise);
      if (!followsFromFigure(promise, found, unit)) {
        return Optional.of(
            "is recorded as %s with %s, but %s is promised %s"
                .formatted(
                    found.outcome().text(),
                    found.figure(unit).text(),
                    promise.name(),
                    promise.bound()));
      }
      List<Figure> figures = stored.figures().get(promise.name());
      if (figures != null
          && found.value().stream()
              .anyMatch(value -> figures.stream().noneMatch(figure -> figure.value() == value))) {
        return Optional.of("has two different figures for " + promise.name());
      }
    }
    return trial.outcome() == Outcome.PASS && !trial.words().isEmpty()
        ? Optional.of("is recorded as held, but explains why it did not hold")
        : Optional.empty();
  }

  /**
   * A promise that held has its figure within the bounds. Most promises can also be broken for a
   * reason that is not a figure, but {@code writes-out} cannot.
   */
  private static boolean followsFromFigure(PlannedPromise promise, Found found, String unit) {
    boolean isOutage = promise.name().equals("writes-out");
    if (found.value().isEmpty()) {
      return !isOutage || found.outcome() == Outcome.INCONCLUSIVE;
    }
    double value = found.value().getAsDouble();
    var bounds = FigureBounds.of(promise.terms(), unit);
    return switch (found.outcome()) {
      case PASS ->
          !(found.isLowerBound() && Double.isFinite(bounds.most()))
              && value >= bounds.least() - ROUNDING
              && value <= bounds.most() + ROUNDING
              && (!isOutage || unit.equals("s"));
      case FAIL -> !isOutage || value >= bounds.most() - ROUNDING;
      case INCONCLUSIVE -> true;
    };
  }

  private static Optional<String> ofSafety(TrialRecord trial, Safety safety) {
    if (understates(safety.lostWrites(), 0, trial.promises().get(Safety.LOST_WRITES))
        || (safety.details().isPresent()
            && understates(
                safety.applicationLoss(),
                0,
                trial.promises().get(ApplicationWrites.Kind.LOST.promise())))) {
      return Optional.of("has conflicting records of lost writes");
    }
    return understates(safety.leaders(), 1, trial.promises().get(Safety.LEADERS))
        ? Optional.of("has conflicting records of split brain")
        : Optional.empty();
  }

  private static boolean understates(Found strict, int harmless, @Nullable Found promised) {
    double value = strict.value().orElse(0);
    return (strict.outcome() != Outcome.FAIL && value > harmless)
        || (strict.outcome() == Outcome.PASS && strict.value().isEmpty())
        || (promised != null && promised.value().orElse(0) > value);
  }
}
