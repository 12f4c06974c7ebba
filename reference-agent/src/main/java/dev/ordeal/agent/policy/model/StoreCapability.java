package dev.ordeal.agent.policy.model;

/** What only some stores can do. The agent is safe without any of these. */
public enum StoreCapability {
  /**
   * Any client can ask for the remaining time of a lease. Otherwise the leader records each renewal
   * in a key, and the other members count the time themselves.
   */
  LEASE_LEFT,

  /**
   * A client can write a key under the lease of another client. Otherwise a switchover releases the
   * leader key, and the candidate acquires it.
   */
  HANDOVER,

  /**
   * All keys share one sequence of revisions, so two keys have the same revision only if one
   * transaction wrote both. Otherwise only revisions of the same key can be compared.
   */
  SHARED_REVISIONS
}
