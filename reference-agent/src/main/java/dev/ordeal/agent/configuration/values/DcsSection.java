package dev.ordeal.agent.configuration.values;

/** The section of the configuration that says how to reach the DCS. */
public interface DcsSection {

  DcsKind kind();
}
