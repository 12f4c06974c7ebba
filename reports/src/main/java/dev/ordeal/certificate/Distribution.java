package dev.ordeal.certificate;

import static dev.ordeal.certificate.Validation.requireFinite;

import dev.ordeal.checks.Figure;
import dev.ordeal.safety.Found;
import java.util.List;
import java.util.Optional;

/**
 * The distribution of the values that the trials of a certificate measured for one promise, in the
 * unit of that promise.
 *
 * @param bound the promised bound, as a number
 * @param greatest the greatest value of all trials
 * @param quantiles in the order of their shares
 */
public record Distribution(
    double bound,
    double greatest,
    List<Quantile> quantiles,
    Optional<Boolean> greatestIsLowerBound) {
  public Distribution {
    quantiles = List.copyOf(quantiles);
    requireFinite(bound, greatest);
  }

  /** The greatest value, with its certainty. */
  public Figure maximum(String unit) {
    return Found.figure(greatest, unit, greatestIsLowerBound);
  }
}
