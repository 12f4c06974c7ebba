package dev.ordeal.certify;

import java.util.Optional;

/**
 * A promise of a certification, with the numbers of permitted misses that were fixed before the
 * first trial.
 *
 * @param terms in the scenario language
 * @param bound as text
 * @param share the share of trials in which it is to hold; empty for every trial
 * @param scenario the scenario whose safety promise it is; empty for a promise of the objective,
 *     which applies to all
 */
public record PlannedPromise(
    String name,
    String terms,
    String bound,
    Optional<Double> share,
    SamplingPlan plan,
    Optional<String> scenario) {}
