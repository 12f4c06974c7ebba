package dev.ordeal.agent.postgres.storage;

import dev.ordeal.agent.policy.model.Server;

/**
 * Remembers the newest timeline to which the local server has written as a primary. A timeline has
 * only one writer: if the leader writes to the same number, these are two different timelines, even
 * if both started at the same position and have equal histories.
 */
public final class WrittenTimeline {
  private static final int NONE = 0;

  private volatile int number = NONE;

  /**
   * Records the timeline to which {@code seen} writes and returns {@code seen}.
   *
   * @param seen the server's own answer; one kept from before a promotion would have the old
   *     timeline
   */
  public Server in(Server seen) {
    if (seen.isPrimary()) {
      seen.wal().timeline().ifPresent(timeline -> number = timeline);
    }
    return seen;
  }

  public boolean is(int timeline) {
    return number == timeline;
  }

  /** Clears the timeline after the data directory was replaced. */
  public void forget() {
    number = NONE;
  }
}
