package dev.ordeal.trials;

/** One of several scenarios that does not apply to its environment. */
public record SkippedScenario(String scenario, String reason) {}
