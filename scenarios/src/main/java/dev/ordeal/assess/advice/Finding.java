package dev.ordeal.assess.advice;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.ordeal.assess.failures.FailureResult;
import dev.ordeal.assess.failures.Forecast;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import java.util.Comparator;
import java.util.List;

/** A kind of harm under one failure, which a rule has predicted or a run has shown. */
public record Finding(StandardFailure failure, Harm harm) {
  public static final Comparator<Finding> WORST_FIRST =
      Comparator.comparing(Finding::harm).thenComparing(Finding::failure);

  public static List<Finding> in(List<FailureResult> results) {
    return results.stream()
        .flatMap(result -> result.harms().stream().map(harm -> new Finding(result.failure(), harm)))
        .sorted(WORST_FIRST)
        .toList();
  }

  public static List<Finding> predictedBy(List<Forecast> forecasts) {
    return forecasts.stream()
        .flatMap(each -> each.harms().stream().map(harm -> new Finding(each.failure(), harm)))
        .toList();
  }

  /** The worst of {@code findings}, as a sentence without its full stop. */
  public static String describe(List<Finding> findings) {
    Finding worst = findings.stream().min(WORST_FIRST).orElseThrow();
    // That run reads the errors of the time before the switchover.
    if (worst.harm == Harm.MISROUTED
        && findings.contains(new Finding(StandardFailure.SWITCHOVER, Harm.MISROUTED))) {
      return "Even without a failure, " + worst.harm.clause();
    }
    long more =
        findings.stream().filter(worst::isLike).map(Finding::failure).distinct().count() - 1;
    return "When %s%s, %s"
        .formatted(
            worst.failure.title(),
            more == 0
                ? ""
                : more == 1 ? " (and in one more failure)" : " (and in " + more + " more failures)",
            worst.harm.clause());
  }

  /** Whether both have the same harm, in any failure. A long outage is one harm, seen or not. */
  public boolean isLike(Finding other) {
    return harm == other.harm || (isSlow() && other.isSlow());
  }

  @JsonIgnore
  public boolean isSlow() {
    return harm == Harm.TOO_SLOW || harm == Harm.AT_RISK;
  }

  public boolean is(StandardFailure wanted, Harm... harms) {
    return failure == wanted && List.of(harms).contains(harm);
  }
}
