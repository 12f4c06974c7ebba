package dev.ordeal.assess.failures;

import java.util.List;
import java.util.Optional;

/**
 * What the settings predict for one failure.
 *
 * @param worstCase the longest time without writes, in seconds; empty if they give no bound
 * @param unknown the settings on which it also depends, and whose effect Ordeal cannot tell
 */
public record Forecast(
    StandardFailure failure, Optional<Double> worstCase, List<Harm> harms, List<String> unknown) {}
