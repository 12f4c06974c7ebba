package dev.ordeal.agent.cycle;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The connection poolers in front of the cluster, which can hold back their clients' requests. */
public interface Poolers {
  /** How long they may stay paused; empty if none is configured. */
  Optional<Duration> longestPause();

  /**
   * Returns when their transactions have ended, or after a time limit. They may be paused even
   * after a failure, which is only logged.
   */
  void pause();

  /** Whether a new session on the way from the poolers to the cluster gets a primary. */
  boolean leadToPrimary();

  /**
   * Returns an attempt to resume the poolers that are configured now, which is harmless for those
   * that are not paused. It returns whether all are known to serve again; a repetition leaves out
   * those that are.
   */
  BooleanSupplier resumption();
}
