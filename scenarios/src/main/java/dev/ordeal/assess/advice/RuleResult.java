package dev.ordeal.assess.advice;

import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a rule says about a cluster. It counts as a weakness if it predicts a harm, explains one
 * that a run has shown, or has a risk.
 *
 * @param predicted the harms that follow from the settings
 * @param explains which other harms it can cause
 */
public record RuleResult(
    Advice advice, List<Finding> predicted, Predicate<Finding> explains, Optional<Risk> risk) {
  public static RuleResult of(Advice advice) {
    return new RuleResult(advice, List.of(), _ -> false, Optional.empty());
  }

  public RuleResult predicting(Harm harm, StandardFailure... failures) {
    return predicting(harm, List.of(failures));
  }

  public RuleResult predicting(Harm harm, List<StandardFailure> failures) {
    return new RuleResult(
        advice,
        Stream.concat(predicted.stream(), failures.stream().map(each -> new Finding(each, harm)))
            .toList(),
        explains,
        risk);
  }

  /** Withdraws the predictions unless {@code isCertain}; runs can still show the harms. */
  public RuleResult predictingOnlyIf(boolean isCertain) {
    return isCertain
        ? this
        : new RuleResult(advice, List.of(), explains.or(predicted::contains), risk);
  }

  public RuleResult explaining(Predicate<Finding> further) {
    return new RuleResult(advice, predicted, explains.or(further), risk);
  }

  /** With a risk that does not decide the verdict. */
  public RuleResult warning(String consequence, String whyUntested) {
    return risking(consequence, false, whyUntested);
  }

  /** See {@link Risk}. */
  public RuleResult risking(String consequence, boolean isMiss, String whyUntested) {
    return new RuleResult(
        advice, predicted, explains, Optional.of(new Risk(consequence, isMiss, whyUntested)));
  }

  /** This diagnosis if the cluster has the weakness. */
  public Optional<RuleResult> when(boolean applies) {
    return applies ? Optional.of(this) : Optional.empty();
  }
}
