package dev.ordeal.analysis;

import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A long-lived session with the node that served it. A pooler may move a client to another node
 * without closing its connection; that ends one session here, and begins another.
 */
public record LongSession(
    String name, String path, Optional<String> node, long openedNs, Optional<Long> closedNs) {

  /** All long-lived sessions of a run; a name may be reused after its session has ended. */
  public static List<LongSession> of(Run run) {
    TreeMap<String, LongSession> sessions = new TreeMap<>();
    List<LongSession> earlier = new ArrayList<>();
    for (Event event : run.evidence().events()) {
      switch (event) {
        case Event.SessionOpened o -> {
          var opened =
              new LongSession(o.session(), o.path(), o.servedBy(), o.atNs(), Optional.empty());
          Optional.ofNullable(sessions.put(o.session(), opened)).ifPresent(earlier::add);
        }
        case Event.SessionClosed c ->
            sessions.computeIfPresent(c.session(), (name, s) -> s.closed(c.atNs()));
        case Event.ClientOperation op when op.outcome() == ClientOutcome.OK -> {
          LongSession session = sessions.get(op.session());
          if (session != null && session.hasMovedTo(op.servedBy())) {
            earlier.add(session.closed(op.sentNs()));
            sessions.put(
                session.name,
                new LongSession(
                    session.name, session.path, op.servedBy(), op.sentNs(), session.closedNs));
          } else if (session != null) {
            sessions.put(session.name, session.servedBy(op.servedBy()));
          }
        }
        default -> {
          // Other events do not concern sessions.
        }
      }
    }
    earlier.addAll(sessions.values());
    return List.copyOf(earlier);
  }

  private boolean hasMovedTo(Optional<String> server) {
    return node.isPresent() && server.isPresent() && !node.equals(server);
  }

  /** Sets the node unless it is known. */
  private LongSession servedBy(Optional<String> server) {
    return new LongSession(name, path, node.or(() -> server), openedNs, closedNs);
  }

  private LongSession closed(long atNs) {
    return new LongSession(name, path, node, openedNs, Optional.of(closedNs.orElse(atNs)));
  }

  /** Whether it was open at some instant from {@code fromNs} to {@code toNs}. */
  public boolean livedWithin(long fromNs, long toNs) {
    return openedNs <= toNs && closedNs.map(closed -> closed >= fromNs).orElse(true);
  }
}
