package dev.ordeal.agent.policy.model;

/** {@code synchronous_mode} of the dynamic configuration. */
public enum SynchronousMode {
  OFF,
  ON,
  QUORUM
}
