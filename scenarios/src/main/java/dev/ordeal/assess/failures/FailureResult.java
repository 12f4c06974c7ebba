package dev.ordeal.assess.failures;

import dev.ordeal.checks.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of running one standard failure of an assessment. What was not observed is empty;
 * times are in seconds.
 *
 * @param run its folder, relative to that of the assessment
 * @param outageAtLeast true if the outage is only a lower bound, otherwise empty
 * @param lostWritesAtLeast the same for the lost writes
 * @param recovered whether all nodes worked again after the fault had ended
 * @param commitTime the median before the fault
 * @param proxySessions how many remained at the end, in HAProxy's fullest section
 * @param remarks why it is inconclusive, or may be distorted
 * @param gap why a verdict is inconclusive, whatever the outcome; empty if none is
 */
public record FailureResult(
    StandardFailure failure,
    String run,
    Outcome outcome,
    List<Harm> harms,
    Optional<Double> outage,
    Optional<Boolean> outageAtLeast,
    Optional<Double> worstCase,
    Optional<Long> lostWrites,
    Optional<Boolean> lostWritesAtLeast,
    Optional<Boolean> twoPrimaries,
    Optional<Boolean> recovered,
    Optional<Double> commitTime,
    Optional<Long> proxySessions,
    Timings timings,
    List<String> remarks,
    List<String> notTested,
    Optional<Gap> gap) {
  /** The causes of an inconclusive verdict that an assessment tells apart. */
  public enum Gap {
    NO_VOLUME,
    /** The failure was not injected, since no write passed even without it. */
    NO_ROUTE,
    /** The result depends on a setting that the copy does not have. */
    UNAPPLIED_SETTING,
    OTHER
  }

  /** Why the failure does not apply, if only the running cluster could show that. */
  public Optional<String> reasonToSkip() {
    return gap.filter(cause -> cause == Gap.NO_VOLUME && outcome == Outcome.INCONCLUSIVE)
        .map(_ -> "the data directory is not on a volume");
  }

  /**
   * This result on a copy that lacks {@code settings}, on which it depends. A harm still counts.
   */
  public FailureResult without(List<String> settings) {
    if (settings.isEmpty()) {
      return this;
    }
    String remark = "not tested: the result depends on " + String.join(" and ", settings);
    return new FailureResult(
        failure,
        run,
        outcome.worse(Outcome.INCONCLUSIVE),
        harms,
        outage,
        outageAtLeast,
        worstCase,
        lostWrites,
        lostWritesAtLeast,
        twoPrimaries,
        recovered,
        commitTime,
        proxySessions,
        timings,
        Stream.concat(remarks.stream(), Stream.of(remark)).toList(),
        notTested,
        gap.or(() -> Optional.of(Gap.UNAPPLIED_SETTING)));
  }

  /** Empty if the outage is unknown or only a lower bound. */
  public Optional<Double> exactOutage() {
    return outage.filter(_ -> !outageAtLeast.orElse(false));
  }

  /** {@code 3.4 s} or {@code at least 17 s}; a lower bound is rounded down. */
  public Optional<String> outageText() {
    return exactOutage()
        .map(Timings::text)
        .or(() -> outage.map(least -> "at least " + Timings.text(Math.floor(least * 10) / 10)));
  }

  /** Whether the outage is exact, or so long that its exact length does not matter. */
  public boolean hasConclusiveOutage() {
    return exactOutage().isPresent()
        || (outage.isPresent() && (has(Harm.NO_WRITES) || has(Harm.TOO_SLOW)));
  }

  public boolean has(Harm harm) {
    return harms.contains(harm);
  }

  /** Whether the absence of a harm was observed. */
  public boolean rulesOut(Harm harm) {
    return !has(harm)
        && gap.isEmpty()
        && switch (harm) {
          case LOST_WRITES ->
              lostWrites.isPresent() && !lostWritesAtLeast.orElse(false) && !has(Harm.NO_WRITES);
          case TWO_PRIMARIES -> twoPrimaries.isPresent();
          case NOT_RECOVERED -> recovered.isPresent() && !has(Harm.NO_WRITES);
          case NO_WRITES -> exactOutage().isPresent();
          case TOO_SLOW, AT_RISK ->
              exactOutage().isPresent() && !has(Harm.NO_WRITES) && !has(Harm.TOO_SLOW);
          case NOT_RESTORABLE, MISSED_CHANGES, NO_ALERT, FAILED_REQUESTS -> !has(Harm.NO_WRITES);
          case MISROUTED, FALSE_FAILOVER, HANGING_SESSIONS, DROPPED_SESSIONS -> true;
        };
  }
}
