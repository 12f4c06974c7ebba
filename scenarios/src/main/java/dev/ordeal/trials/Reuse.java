package dev.ordeal.trials;

/** What a trial of a {@link TrialSeries} takes over from the one before it. */
public enum Reuse {
  /** Each trial gets a new environment. */
  NOTHING,
  /** The containers, if the plan is the same. The cluster in them is created anew. */
  CONTAINERS,
  /**
   * Also the cluster, for up to {@link #TRIALS_ON_ONE_CLUSTER} trials, unless one of them breaks a
   * promise, is inconclusive or changes settings.
   */
  CLUSTER,
  /** The same, but also after a broken promise, if the cluster has settled by itself. */
  SETTLED_CLUSTER,
  /** The environment as the last trial left it, whatever its outcome, as in a soak test. */
  EVERYTHING;

  /** Limits how many trials an unnoticed side effect of an earlier one can affect. */
  public static final int TRIALS_ON_ONE_CLUSTER = 20;

  /** {@link #CLUSTER} if the user asked for that, otherwise {@link #CONTAINERS}. */
  public static Reuse of(boolean isSameCluster) {
    return isSameCluster ? CLUSTER : CONTAINERS;
  }
}
