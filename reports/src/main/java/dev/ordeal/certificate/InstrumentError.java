package dev.ordeal.certificate;

import static dev.ordeal.certificate.Validation.requireCounts;
import static dev.ordeal.certificate.Validation.requireFinite;

import java.time.Instant;

/**
 * Ordeal's own error in measuring outages, found by measuring outages of known length.
 *
 * @param outages how many were planted
 * @param worstSeconds the error with the largest absolute value; negative if measured too short
 * @param toleranceSeconds the error that is allowed
 */
public record InstrumentError(
    Instant measured, int outages, double worstSeconds, double toleranceSeconds) {
  public InstrumentError {
    requireCounts(outages);
    requireFinite(worstSeconds, toleranceSeconds);
  }

  public boolean withinTolerance() {
    return outages > 0 && Math.abs(worstSeconds) <= toleranceSeconds;
  }
}
