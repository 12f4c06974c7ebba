package dev.ordeal.environment.steady;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.running.Baseline.Routing;
import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.environment.running.Sessions.Entry;
import dev.ordeal.evidence.Event;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The nodes on which a number of test sessions through the clients' route have landed.
 *
 * @param failure why writing failed, unless a standby refused it
 * @param readFailure why reading failed
 */
record RouteSample(
    Routing writes,
    Optional<Routing> reads,
    Optional<SessionFailure> failure,
    Optional<SessionFailure> readFailure) {
  private static final Duration LIMIT = Duration.ofSeconds(3);
  private static final String READ_ONLY = "25006";

  /** No client of the workload has this name. */
  private static final String WRITER = "start";

  /**
   * Opens enough sessions for round robin to reach every node, and keeps them open until the end,
   * so that a proxy that prefers the least busy server does so too.
   */
  static RouteSample take(Sessions sessions, NodeName leader, int nodes, boolean withReads) {
    List<Session> open = new ArrayList<>();
    try {
      boolean acknowledged = false;
      boolean refused = false;
      Optional<SessionFailure> failure = Optional.empty();
      for (int i = 0; i < nodes && failure.isEmpty(); i++) {
        try {
          open.add(sessions.open(new Entry.Primary(), LIMIT));
          open.getLast().append(WRITER, i, LIMIT);
          acknowledged = true;
        } catch (SessionFailure e) {
          refused |= e.error().equals(READ_ONLY);
          failure = Optional.of(e).filter(each -> !each.error().equals(READ_ONLY));
        }
      }
      var writes = new Routing(Link.CLIENTS, Event.PRIMARY, acknowledged, refused ? 1 : 0);
      if (!withReads) {
        return new RouteSample(writes, Optional.empty(), failure, Optional.empty());
      }
      List<NodeName> readers = new ArrayList<>();
      Optional<SessionFailure> readFailure = Optional.empty();
      for (int i = 0; i < nodes && failure.isEmpty() && readFailure.isEmpty(); i++) {
        try {
          open.add(sessions.open(new Entry.Replicas(), LIMIT));
          open.getLast().readLatest(WRITER, LIMIT);
          open.getLast()
              .servedBy()
              .filter(NodeName::isValid)
              .ifPresent(node -> readers.add(new NodeName(node)));
        } catch (SessionFailure e) {
          readFailure = Optional.of(e);
        }
      }
      Routing reads = Routing.to(readers, leader, Link.CLIENTS, Event.REPLICAS);
      return new RouteSample(writes, Optional.of(reads), failure, readFailure);
    } finally {
      open.forEach(Session::close);
    }
  }

  List<Routing> routing() {
    return reads.map(each -> List.of(writes, each)).orElse(List.of(writes));
  }
}
