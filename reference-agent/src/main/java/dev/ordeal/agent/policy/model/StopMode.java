package dev.ordeal.agent.policy.model;

/** Stop modes of {@code pg_ctl}. */
public enum StopMode {
  /** Ends sessions and writes a checkpoint. */
  FAST,
  /** No checkpoint: the next start recovers from WAL. */
  IMMEDIATE
}
