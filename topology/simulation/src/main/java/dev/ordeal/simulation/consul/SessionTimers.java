package dev.ordeal.simulation.consul;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The expiry timers of sessions, which only the leader has (Consul, agent/consul/session_ttl.go).
 * Once a timer has fired, no renewal saves its session, although the server acknowledges renewals
 * until the end of the session is committed.
 */
final class SessionTimers {
  private static final int TTL_MULTIPLIER = 2;
  private static final int ATTEMPTS = 6;
  private static final long FIRST_RETRY_NANOS = Duration.ofSeconds(10).toNanos();

  private final ConsulServer server;
  private final Map<String, Long> expiries = new HashMap<>();

  SessionTimers(ConsulServer server) {
    this.server = server;
  }

  /** Restarts the timer of a session. */
  void reset(String id, SessionSettings session) {
    long nanos = session.timeToLive().toNanos() * TTL_MULTIPLIER;
    long expiry = server.now() + nanos;
    expiries.put(id, expiry);
    server.after(
        nanos,
        () -> {
          if (expiries.remove(id, expiry)) {
            invalidate(id, 0);
          }
        });
  }

  void stop(String id) {
    expiries.remove(id);
  }

  void stopAll() {
    expiries.clear();
  }

  /** A later attempt succeeds if this server leads again, whatever was renewed in between. */
  private void invalidate(String id, int attempt) {
    server.commit(
        new ConsulCommand.DestroySession(id),
        response -> {
          if (response instanceof ConsulResponse.Failed && attempt + 1 < ATTEMPTS) {
            server.after(FIRST_RETRY_NANOS << attempt, () -> invalidate(id, attempt + 1));
          }
        });
  }
}
