package dev.ordeal.certificate;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.ordeal.checks.Outcome;
import dev.ordeal.safety.Found;
import java.util.List;
import java.util.stream.Stream;

/**
 * A promise of a scenario as a certificate states it.
 *
 * @param scenario the name of its file without extension; the same as in {@link TrialRecord}
 * @param name {@code writes-out}
 * @param terms the value of the promise in the scenario language, {@code { at-most: 30s }}; kept
 *     evidence is judged again by it
 * @param bound the same as text, from {@link dev.ordeal.checks.Check#bound}
 * @param unit of what is measured, as in {@link dev.ordeal.checks.Figure}: {@code s} for seconds,
 *     {@code 1} for a number
 */
public record Promise(String scenario, String name, String terms, String bound, String unit) {
  @JsonIgnore
  public boolean isTime() {
    return unit.equals("s");
  }

  /** What was measured in the trials of its scenario, in their order. */
  public double[] valuesIn(List<TrialRecord> trials) {
    return measuredIn(trials).stream().flatMapToDouble(found -> found.value().stream()).toArray();
  }

  /** The results that have a value and are conclusive, or whose value is a lower bound. */
  public List<Found> measuredIn(List<TrialRecord> trials) {
    return trials.stream()
        .filter(trial -> trial.scenario().equals(scenario))
        .flatMap(trial -> Stream.ofNullable(trial.promises().get(name)))
        .filter(found ->
            found.value().isPresent()
                && (found.outcome() != Outcome.INCONCLUSIVE || found.isLowerBound()))
        .toList();
  }
}
