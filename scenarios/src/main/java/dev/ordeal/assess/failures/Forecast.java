package dev.ordeal.assess.failures;

import java.util.List;
import java.util.Optional;

/**
 * What the settings predict for one failure.
 *
 * @param worstCase the longest time without writes, in seconds; empty if they give no bound
 */
public record Forecast(StandardFailure failure, Optional<Double> worstCase, List<Harm> harms) {}
