package dev.ordeal.simulation.etcd;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Expiry times of leases, which only the leader has. A new leader extends every lease to its full
 * TTL plus an election timeout (etcd, server/lease/lessor.go, Promote).
 */
final class Lessor {
  private static final long SECOND = 1_000_000_000;

  private final Map<Long, Long> expiries = new LinkedHashMap<>();

  void promote(KeyValues keys, long now, long extend) {
    expiries.clear();
    keys.leases()
        .forEach(lease -> expiries.put(lease, now + extend + keys.seconds(lease) * SECOND));
  }

  void demote() {
    expiries.clear();
  }

  void refresh(long lease, long seconds, long now) {
    expiries.put(lease, now + seconds * SECOND);
  }

  void forget(long lease) {
    expiries.remove(lease);
  }

  /** The remaining whole seconds of a lease; 0 once it has expired. */
  long remainingSeconds(long lease, long now) {
    return Math.max(0, expiries.getOrDefault(lease, now) - now) / SECOND;
  }

  /** Such a lease cannot be renewed, although it may not be revoked yet. */
  boolean hasExpired(long lease, long now) {
    return expiries.getOrDefault(lease, Long.MAX_VALUE) <= now;
  }

  /** The expired leases; each is returned again until it is forgotten. */
  List<Long> expired(long now) {
    List<Long> expired = new ArrayList<>();
    expiries.forEach((lease, at) -> {
      if (at <= now) {
        expired.add(lease);
      }
    });
    return expired;
  }
}
