package dev.ordeal.agent.policy.model;

import dev.ordeal.world.Moment;
import java.util.Optional;

/**
 * The key {@code renewed}, in stores without {@link StoreCapability#LEASE_LEFT}. A reference agent
 * writes it with the leader key, and after each renewal while its lease holds that key. Its
 * deadline counts from before the last of these writes; the other members count from after it. So
 * it does not matter when or why the store ends the lease. In other stores it is written only after
 * a {@linkplain RemainingLease#lateAfter late} renewal.
 *
 * @param lease that was renewed; {@link LeaseId#NONE} if the value is unreadable
 * @param revision of the key
 * @param writesUntil the lease's time to live after this agent first saw that revision
 */
public record RecordedRenewal(LeaseId lease, long revision, Moment writesUntil) {

  /** Whether the key was written or deleted since the previous read. */
  static boolean hasChanged(Observation seen) {
    return seen.memory()
        .lastRead()
        .filter(read -> read.renewalRevision() != revision(seen.store()))
        .isPresent();
  }

  /** 0 if the key is absent. */
  static long revision(StoreView store) {
    return store.renewal().map(RecordedRenewal::revision).orElse(0L);
  }

  /** Until when the former holder of the free leader key may write; empty if that is unknown. */
  static Optional<Moment> formerLeaderWritesUntil(Observation seen) {
    return seen.memory().lastRead().flatMap(read -> formerLeaderWritesUntil(seen, read));
  }

  private static Optional<Moment> formerLeaderWritesUntil(Observation seen, LastStoreRead read) {
    if (wasReleasedLast(seen, read)) {
      return Optional.of(seen.now());
    }
    if (read.ledByPatroni() && !hasChanged(seen)) {
      return FormerPatroniLeader.writesUntil(seen, read);
    }
    return seen.store()
        .renewal()
        .filter(last -> !last.lease.isNone())
        .filter(last -> hasChanged(seen) || last.lease.equals(read.leaderLease()))
        .map(RecordedRenewal::writesUntil);
  }

  /** Whether the leader key is known to have been released after this renewal. */
  boolean isReleased(Observation seen) {
    return seen.storeHas(StoreCapability.SHARED_REVISIONS) && seen.store().released() > revision;
  }

  /** Whether the key was released since the previous read, and not acquired again. */
  private static boolean wasReleasedLast(Observation seen, LastStoreRead read) {
    StoreView store = seen.store();
    return store.released() > read.released()
        && (seen.storeHas(StoreCapability.SHARED_REVISIONS)
            ? store.released() > revision(store)
            : !hasChanged(seen));
  }
}
