package dev.ordeal.engine;

import java.time.Duration;

/**
 * Decides when a waiting step queries the cluster again: after each change of the leader key, and
 * otherwise rarely. Its queries would compete with the agents for the store during an election.
 */
final class QueryPace {
  private static final long INTERVAL_NS = Duration.ofMillis(250).toNanos();

  private long dueNs = Long.MIN_VALUE;
  private int seenChanges;

  boolean isDue(long nowNs, int keyChanges) {
    if (nowNs < dueNs && keyChanges == seenChanges) {
      return false;
    }
    dueNs = nowNs + INTERVAL_NS;
    seenChanges = keyChanges;
    return true;
  }
}
