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
public record Diagnosis(
    Advice advice, List<Finding> predicted, Predicate<Finding> explains, Optional<Risk> risk) {
  public static Diagnosis of(Advice advice) {
    return new Diagnosis(advice, List.of(), _ -> false, Optional.empty());
  }

  public Diagnosis predicting(Harm harm, StandardFailure... failures) {
    return predicting(harm, List.of(failures));
  }

  public Diagnosis predicting(Harm harm, List<StandardFailure> failures) {
    return new Diagnosis(
        advice,
        Stream.concat(predicted.stream(), failures.stream().map(each -> new Finding(each, harm)))
            .toList(),
        explains,
        risk);
  }

  /** Withdraws the predictions unless {@code isCertain}; runs can still show the harms. */
  public Diagnosis predictingOnlyIf(boolean isCertain) {
    return isCertain
        ? this
        : new Diagnosis(advice, List.of(), explains.or(predicted::contains), risk);
  }

  public Diagnosis explaining(Predicate<Finding> further) {
    return new Diagnosis(advice, predicted, explains.or(further), risk);
  }

  /** With a risk that does not decide the verdict. */
  public Diagnosis warning(String consequence, String whyUntested) {
    return risking(consequence, false, whyUntested);
  }

  /** See {@link Risk}. */
  public Diagnosis risking(String consequence, boolean isMiss, String whyUntested) {
    return new Diagnosis(
        advice, predicted, explains, Optional.of(new Risk(consequence, isMiss, whyUntested)));
  }

  /** This diagnosis if the cluster has the weakness. */
  public Optional<Diagnosis> when(boolean applies) {
    return applies ? Optional.of(this) : Optional.empty();
  }
}
