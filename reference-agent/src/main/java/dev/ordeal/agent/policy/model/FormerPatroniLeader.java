package dev.ordeal.agent.policy.model;

import dev.ordeal.world.Moment;
import java.util.Optional;

/**
 * A Patroni leader whose key is gone, in a store without {@link StoreCapability#LEASE_LEFT}. It
 * records no renewals, but writes {@code status} after each one while clients write. That ends
 * about a time to live before an ordinary expiry.
 *
 * <p>Limit: the session of an idle leader counts as expired whenever it ends.
 */
final class FormerPatroniLeader {
  private FormerPatroniLeader() {}

  /**
   * Empty if that is unknown, as when all keys were deleted.
   *
   * @param read the last one that showed its leader key
   */
  static Optional<Moment> writesUntil(Observation seen, LastStoreRead read) {
    // In Consul it releases the key and keeps the session.
    if (member(seen).filter(member -> member.lease().equals(read.leaderLease())).isPresent()) {
      return Optional.of(seen.now());
    }
    return byStatus(seen);
  }

  /** A time to live after the last write of {@code status}; empty if the key is absent. */
  static Optional<Moment> byStatus(Observation seen) {
    return seen.store()
        .statusSeen()
        .map(written -> written.plus(seen.settings().timing().timeToLive()));
  }

  /**
   * Whether it has stepped down, and no reference agent has led since. In ZooKeeper it releases the
   * key by ending its session, and then writes its member key under a new one.
   */
  static boolean hasSteppedDown(Observation seen) {
    StoreView store = seen.store();
    return !seen.storeHas(StoreCapability.LEASE_LEFT)
        && member(seen)
            .filter(member -> !member.isRunning() || member.role() != MemberRole.PRIMARY)
            .isPresent()
        && store
            .renewal()
            .filter(last -> last.writesUntil().isAfter(seen.now()) && !last.isReleased(seen))
            .isEmpty();
  }

  private static Optional<Member> member(Observation seen) {
    return seen.memory()
        .lastLeader()
        .name()
        .flatMap(seen.store()::member)
        .filter(member -> !member.isReferenceAgent());
  }
}
