package dev.ordeal.certify;

import dev.ordeal.certificate.TrialRecord;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.safety.Found;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A finished trial of a certification, stored as one line of {@code trials.jsonl}.
 *
 * @param figures all known figures, by the name of their promise
 * @param seconds the time that it took, on the machine's clock
 * @param cutOff whether an earlier attempt at this trial was interrupted, for example by a power
 *     loss of the machine
 * @param machine on which it ran; empty if on the same as the trial before
 */
public record StoredTrial(
    TrialRecord trial,
    SortedMap<String, List<Figure>> figures,
    Instant started,
    double seconds,
    boolean cutOff,
    Optional<TestMachine> machine) {
  public StoredTrial {
    figures = new TreeMap<>(figures);
  }

  /**
   * The outcome of a promise in this trial. What was seen of a scenario's safety promise counts
   * even if a step failed.
   */
  Outcome outcomeOf(PlannedPromise promise) {
    Found found = trial.promises().get(promise.name());
    if (found == null) {
      return Outcome.INCONCLUSIVE;
    }
    return trial.completed() || promise.scenario().isPresent()
        ? found.outcome()
        : found.outcome().worse(Outcome.INCONCLUSIVE);
  }

  /** The same without its machine, which is that of the trial before. */
  StoredTrial onSameMachine() {
    return on(Optional.empty());
  }

  StoredTrial with(TrialRecord other) {
    return new StoredTrial(other, figures, started, seconds, cutOff, machine);
  }

  StoredTrial on(Optional<TestMachine> other) {
    return new StoredTrial(trial, figures, started, seconds, cutOff, other);
  }
}
