package dev.ordeal.trials;

import dev.ordeal.yaml.Problem;

/** One of several scenarios that does not apply to its environment. */
public record SkippedScenario(String name, Problem reason) {}
