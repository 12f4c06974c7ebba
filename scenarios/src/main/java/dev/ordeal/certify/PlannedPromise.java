package dev.ordeal.certify;

import java.util.Optional;

/**
 * A promise with the limits that were fixed before the first trial.
 *
 * @param terms in the scenario language
 * @param bound as text
 * @param share the share of trials in which it is to hold; empty for every trial
 */
public record PlannedPromise(
    String name, String terms, String bound, Optional<Double> share, SamplingPlan plan) {}
