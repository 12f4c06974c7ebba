package dev.ordeal.assess.advice;

import dev.ordeal.assess.failures.FailureResult;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import java.util.Comparator;
import java.util.List;

/** A kind of harm that an assessment observed under one of its failures. */
public record Finding(StandardFailure failure, Harm harm) {
  public static List<Finding> in(List<FailureResult> results) {
    return results.stream()
        .flatMap(result -> result.harms().stream().map(harm -> new Finding(result.failure(), harm)))
        .sorted(Comparator.comparing(Finding::harm))
        .toList();
  }

  boolean isSlow() {
    return harm == Harm.TOO_SLOW || harm == Harm.AT_RISK;
  }

  boolean is(StandardFailure wanted, Harm... harms) {
    return failure == wanted && List.of(harms).contains(harm);
  }
}
