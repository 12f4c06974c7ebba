package dev.ordeal.agent.policy.model;

/** How the WAL of a replica that does not stream compares with its leader's. */
public enum WalComparison {
  /**
   * The leader was not asked in this cycle, did not answer, or is a standby on an older timeline.
   */
  UNKNOWN,
  /** The leader can send the next WAL. */
  CONTINUES,
  /** The leader continues it, but recovery waits for another timeline until it is restarted. */
  WRONG_TARGET,
  /** It has diverged from the leader's and must be rewound. */
  DIVERGED,
  /**
   * Both have written to different timelines with the same number. pg_rewind and streaming cannot
   * tell them apart, so only a new copy helps.
   */
  DUPLICATE_TIMELINE,
  /** The leader has removed the next WAL or never had it: only a new copy helps. */
  WAL_MISSING
}
