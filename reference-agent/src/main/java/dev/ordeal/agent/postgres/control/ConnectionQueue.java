package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.postgres.process.ServerProcess;
import java.util.Optional;

/**
 * Tells a postmaster that works through a queue of connections from one that hangs. After a
 * failover, thousands of logins can queue for longer than the health timeout, and another failover
 * would only move the queue to the next node.
 *
 * <p>Forks alone do not show a queue: each new process may hang, for example on a blocked log. But
 * then the postmaster is idle between forks.
 */
final class ConnectionQueue {
  private final ServerProcess postmaster;
  private Optional<Long> previous = Optional.empty();

  ConnectionQueue(ServerProcess postmaster) {
    this.postmaster = postmaster;
  }

  /** Whether the postmaster was busy at this call and the previous one, and forked in between. */
  boolean advances() {
    Optional<Long> current = postmaster.forkActivity();
    boolean advances = previous.isPresent() && current.isPresent() && !current.equals(previous);
    previous = current;
    return advances;
  }
}
