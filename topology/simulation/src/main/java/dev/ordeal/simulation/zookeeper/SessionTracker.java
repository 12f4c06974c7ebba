package dev.ordeal.simulation.zookeeper;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The expiry times of the live sessions and the members that own them, which only the leader knows.
 * A session expires at the first tick after its timeout (ZooKeeper, SessionTrackerImpl).
 */
final class SessionTracker {
  private final long tick;
  private final Map<Long, Long> expiries = new LinkedHashMap<>();
  private final Map<Long, Object> owners = new HashMap<>();

  SessionTracker(long tick) {
    this.tick = tick;
  }

  /** The first tick after {@code time}. */
  long tickAfter(long time) {
    return (time / tick + 1) * tick;
  }

  void track(long session, Duration timeout, long now) {
    expiries.put(session, tickAfter(now + timeout.toNanos()));
  }

  /** Restarts the timeout of a session; false if it has ended. */
  boolean touch(long session, Duration timeout, long now) {
    if (isLive(session)) {
      track(session, timeout, now);
    }
    return isLive(session);
  }

  boolean isLive(long session) {
    return expiries.containsKey(session);
  }

  void move(long session, Object owner) {
    owners.put(session, owner);
  }

  /** Whether {@code member} may write for a session; the first to ask becomes its owner. */
  boolean isOwnedBy(long session, Object member) {
    return owners.computeIfAbsent(session, _ -> member) == member;
  }

  void end(long session) {
    expiries.remove(session);
    owners.remove(session);
  }

  List<Long> expired(long now) {
    List<Long> expired = new ArrayList<>();
    expiries.forEach((session, at) -> {
      if (at <= now) {
        expired.add(session);
      }
    });
    return expired;
  }
}
