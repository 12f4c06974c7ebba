package dev.ordeal.simulation.postgres;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The backends of clients: at most {@code max_connections} less those reserved for superusers. The
 * agent's own sessions do not count.
 */
final class Backends {
  private static final int KEPT_FOR_SUPERUSERS = 3;

  private final int limit;
  private final Set<Backend> all = new LinkedHashSet<>();
  private final Set<Backend> loggingIn = new LinkedHashSet<>();

  Backends(int maxConnections) {
    this.limit = maxConnections - KEPT_FOR_SUPERUSERS;
  }

  /** Registers a backend whose client has not logged in yet. */
  void startLogin(Backend backend) {
    loggingIn.add(backend);
  }

  /** Completes a login, or rejects it. */
  QueryResult admit(Backend backend, ServerPhase phase) {
    loggingIn.remove(backend);
    if (!phase.acceptsConnections()) {
      return new QueryResult.Ended(
          "57P03",
          phase == ServerPhase.STOPPING
              ? "the database system is shutting down"
              : "the database system is starting up");
    }
    if (all.size() >= limit) {
      return new QueryResult.Ended(
          "53300",
          "remaining connection slots are reserved for roles with the SUPERUSER attribute");
    }
    all.add(backend);
    return new QueryResult.Ready();
  }

  void forget(Backend backend) {
    all.remove(backend);
    loggingIn.remove(backend);
  }

  /** The number of client sessions. */
  int count() {
    return all.size();
  }

  boolean any() {
    return !all.isEmpty();
  }

  /** Ends all sessions, and connections that are logging in, with the SQLSTATE {@code state}. */
  void end(String state, String message) {
    List<Backend> ended = new ArrayList<>(all);
    ended.addAll(loggingIn);
    all.clear();
    loggingIn.clear();
    ended.forEach(backend -> backend.end(state, message));
  }
}
