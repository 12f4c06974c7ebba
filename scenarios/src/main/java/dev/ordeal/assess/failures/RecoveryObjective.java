package dev.ordeal.assess.failures;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The RTO and RPO against which a cluster is assessed, in seconds.
 *
 * @param rto the longest time without writes
 * @param rpo the longest time whose acknowledged writes may be lost
 */
public record RecoveryObjective(Optional<Double> rto, Optional<Double> rpo) {
  /** Of the clients in every standard failure. */
  public static final int WRITES_PER_SECOND = 50;

  public boolean exists() {
    return rto.isPresent() || rpo.isPresent();
  }

  public boolean isExceededBy(double outage) {
    return rto.filter(limit -> outage > limit).isPresent();
  }

  public boolean allowsNoLoss() {
    return rpo.isPresent() && allowedLoss() == 0;
  }

  public long allowedLoss() {
    return (long) (rpo.orElse(0.0) * WRITES_PER_SECOND);
  }

  /** How long replication stalls before the power loss: longer than the RPO allows. */
  public double lag() {
    return rpo.orElse(0.0) + 1;
  }

  /** {@code RTO 20 s, RPO 0 s} */
  public String text() {
    return Stream.of(
            rto.map(time -> "RTO " + Timings.text(time)),
            rpo.map(time -> "RPO " + Timings.text(time)))
        .flatMap(Optional::stream)
        .collect(Collectors.joining(", "));
  }
}
