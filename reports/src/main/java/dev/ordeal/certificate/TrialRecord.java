package dev.ordeal.certificate;

import static dev.ordeal.certificate.Validation.requireFinite;

import dev.ordeal.checks.Outcome;
import dev.ordeal.safety.Found;
import dev.ordeal.safety.Safety;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One trial as a certificate lists it, with its result for each promise.
 *
 * @param scenario the name of its file without extension
 * @param offsetSeconds the random delay before the first step
 * @param outcome the worst of its promises; inconclusive if it could not be run
 * @param completed whether every step was done and the environment settled; without that a promise
 *     that was not broken is inconclusive
 * @param promises what was found, by the name of the promise; empty if it could not be run
 * @param words why it was broken or inconclusive; empty if every promise held
 * @param kept the run folder, if it was kept
 * @param safety empty in trials of releases that did not record it
 */
public record TrialRecord(
    String scenario,
    long seed,
    double offsetSeconds,
    Outcome outcome,
    boolean completed,
    SortedMap<String, Found> promises,
    String words,
    Optional<KeptEvidence> kept,
    Optional<Safety> safety) {
  public TrialRecord {
    promises = new TreeMap<>(promises);
    requireFinite(offsetSeconds);
  }

  public TrialRecord with(Safety evaluated) {
    return new TrialRecord(
        scenario,
        seed,
        offsetSeconds,
        outcome,
        completed,
        promises,
        words,
        kept,
        Optional.of(evaluated));
  }
}
