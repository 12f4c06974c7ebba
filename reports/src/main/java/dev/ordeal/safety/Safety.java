package dev.ordeal.safety;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordeal.analysis.Degradation;
import dev.ordeal.analysis.Run;
import dev.ordeal.checks.AcknowledgedWritesLost;
import dev.ordeal.checks.Judge;
import dev.ordeal.checks.LeadersAtOnce;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.evidence.Evidence;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What is evaluated in every run, whatever is promised.
 *
 * @param lostWrites the verdict of {@code acknowledged-writes-lost: { exactly: 0 }}
 * @param leaders the verdict of {@code leaders-at-once: { at-most: 1 }}
 * @param degradedSeconds how long service was degraded, if that was much longer than writes were
 *     out
 * @param details empty without evidence, and in certificates before version 3
 */
public record Safety(
    Found lostWrites,
    Found leaders,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Double> degradedSeconds,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<SafetyDetails> details) {
  public static final String LOST_WRITES = "acknowledged-writes-lost";
  public static final String LEADERS = "leaders-at-once";

  private static final Function<Evidence, Safety> EVALUATION = Safety::evaluate;

  /** For a trial without readable evidence. */
  public static final Safety UNKNOWN =
      new Safety(Found.UNKNOWN, Found.UNKNOWN, Optional.empty(), Optional.empty());

  /** The only computation of the safety facts; every output shows its result. */
  public static Safety of(Evidence evidence) {
    return evidence.once(EVALUATION);
  }

  private static Safety evaluate(Evidence evidence) {
    // The facts say what happened, even if the cluster refused a part of the scenario.
    Run run = Run.of(evidence).withoutRefusals();
    Verdict lost = Judge.judge(new AcknowledgedWritesLost(0, 0), run);
    Verdict leaders = Judge.judge(new LeadersAtOnce(1), run);
    return new Safety(
        Found.of(lost),
        Found.of(leaders),
        Degradation.beyondOutage(run).map(found -> found.lengthNs() / 1e9),
        Optional.of(SafetyDetails.of(run, lost, leaders)));
  }

  /** The same with the violations of {@code other}, and with its details if there are none. */
  public Safety withViolationsOf(Safety other) {
    return new Safety(
        lostWrites.withViolationOf(other.lostWrites),
        leaders.withViolationOf(other.leaders),
        degradedSeconds,
        details
            .map(own -> other.details.map(own::withViolationsOf).orElse(own))
            .or(other::details));
  }

  /** Whether writes were lost or damaged, or there was split brain. */
  public boolean hasViolation() {
    return Stream.of(lostWrites, leaders, applicationLoss())
        .anyMatch(found -> found.outcome() == Outcome.FAIL);
  }

  /** Unknown if the run had no application. */
  public Found applicationLoss() {
    return details.flatMap(SafetyDetails::applicationLoss).orElse(Found.UNKNOWN);
  }
}
