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

  /**
   * Whether new sessions on the way from the poolers to the cluster get a primary, and only that.
   */
  boolean leadToPrimary();

  /** For the poolers that are configured now. */
  Resumption resumption();

  /** Resumes poolers, which is harmless for those that are not paused. */
  interface Resumption {
    /**
     * Leaves out those that an earlier attempt has resumed.
     *
     * @param isDue called once while the sessions are being opened; waits for the right moment, and
     *     returns false to do nothing
     * @return whether all are known to serve again
     */
    boolean attempt(BooleanSupplier isDue);
  }
}
