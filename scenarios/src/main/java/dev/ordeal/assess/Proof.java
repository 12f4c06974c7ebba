package dev.ordeal.assess;

import dev.ordeal.assess.advice.Finding;
import dev.ordeal.assess.advice.Weakness;
import dev.ordeal.assess.failures.FailureResult;
import dev.ordeal.assess.failures.Forecast;
import dev.ordeal.assess.failures.Harm;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Judges advice by the runs with and without it.
 *
 * @param forecasts for the cluster as it is, which stand in for runs that were not made
 * @param before of the cluster as it is
 * @param after of a copy with all advice that could be tried
 */
record Proof(List<Forecast> forecasts, List<FailureResult> before, List<FailureResult> after) {
  /** The harms that only the runs with the advice have shown. */
  List<Finding> newHarms() {
    List<Finding> known =
        Stream.concat(Finding.in(before).stream(), Finding.predictedBy(forecasts).stream())
            .toList();
    return Finding.in(after).stream()
        .filter(finding -> known.stream().noneMatch(each -> hides(each, finding)))
        .toList();
  }

  /** Where writes did not resume before, nothing was known about what follows. */
  private static boolean hides(Finding earlier, Finding finding) {
    return (earlier.failure() == finding.failure() || finding.harm() == Harm.MISROUTED)
        && (earlier.isLike(finding) || (earlier.harm() == Harm.NO_WRITES && finding.isSlow()));
  }

  /** Confirmed only if a run showed its harm, the repetition did not, and no new harm appeared. */
  Weakness of(Weakness weakness) {
    if (weakness.findings().isEmpty()) {
      return weakness;
    }
    List<Finding> repeated =
        weakness.findings().stream()
            .filter(finding -> after.stream().anyMatch(each -> each.failure() == finding.failure()))
            .toList();
    if (repeated.isEmpty()) {
      return weakness.notTested(
          "`%s` was not run".formatted(weakness.findings().getFirst().failure().word()));
    }
    List<Finding> remaining =
        Finding.in(after).stream().filter(each -> isAmong(each, repeated)).toList();
    if (!remaining.isEmpty()) {
      return weakness.withProof(
          false, "Not confirmed. " + Finding.describe(remaining) + " even so.");
    }
    if (!newHarms().isEmpty()) {
      return weakness.withProof(
          false,
          "Not confirmed: the copy with all advice has a new harm. "
              + Finding.describe(newHarms())
              + ".");
    }
    Optional<Finding> unseen =
        repeated.stream()
            .filter(finding ->
                after.stream()
                    .noneMatch(each ->
                        each.failure() == finding.failure() && each.rulesOut(finding.harm())))
            .findFirst();
    if (unseen.isPresent()) {
      return weakness.withProof(
          false,
          "Not confirmed: the run of `%s` does not show it."
              .formatted(unseen.get().failure().word()));
    }
    return Finding.in(before).stream().anyMatch(each -> isAmong(each, repeated))
        ? weakness.withProof(true, "Confirmed on a copy.")
        : weakness.withProof(
            false, "Not confirmed: the run without the change did not show the harm either.");
  }

  private static boolean isAmong(Finding finding, List<Finding> findings) {
    return findings.stream()
        .anyMatch(each -> each.failure() == finding.failure() && each.isLike(finding));
  }
}
