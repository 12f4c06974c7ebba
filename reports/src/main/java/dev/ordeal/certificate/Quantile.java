package dev.ordeal.certificate;

import static dev.ordeal.certificate.Validation.requireFinite;

import dev.ordeal.checks.Figure;
import dev.ordeal.safety.Found;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * A quantile with its distribution-free confidence limits. Each limit is one-sided, as is the test
 * of an objective; in certificates of version 1 they are a two-sided interval.
 *
 * @param share from 0 to 1: 0.5 for the median
 * @param atLeast the lower limit; empty if there are too few trials for one
 * @param atMost the upper limit; empty if too few trials have an exact value
 */
public record Quantile(
    double share,
    double value,
    OptionalDouble atLeast,
    OptionalDouble atMost,
    Optional<Boolean> valueIsLowerBound) {
  public Quantile {
    requireFinite(share, value, atLeast.orElse(0), atMost.orElse(0));
  }

  /** The value, with its certainty. */
  public Figure figure(String unit) {
    return Found.figure(value, unit, valueIsLowerBound);
  }
}
