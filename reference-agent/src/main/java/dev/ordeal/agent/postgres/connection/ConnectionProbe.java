package dev.ordeal.agent.postgres.connection;

import dev.ordeal.agent.postgres.process.ServerStateTracker;
import dev.ordeal.world.Task;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically opens a new connection, in the background. If only the postmaster hangs, open
 * sessions go on, the agent's own included, but no client can connect any more.
 */
public final class ConnectionProbe {
  private static final Logger LOG = LoggerFactory.getLogger(ConnectionProbe.class);

  private final World world;
  private final TaskGroup group;
  private final Predicate<Duration> isAnswered;
  private final ServerStateTracker state;
  private final Duration limit;
  private final UnansweredConnections connections;
  private @Nullable Task pending;

  /**
   * @param isAnswered opens a connection, and waits for its answer up to the limit
   */
  public ConnectionProbe(
      World world, TaskGroup group, Predicate<Duration> isAnswered, ServerStateTracker state) {
    this(world, group, isAnswered, state, UnansweredConnections.LIMIT);
  }

  /**
   * @param limit how long a connection waits for an answer
   */
  ConnectionProbe(
      World world,
      TaskGroup group,
      Predicate<Duration> isAnswered,
      ServerStateTracker state,
      Duration limit) {
    this.world = world;
    this.group = group;
    this.isAnswered = isAnswered;
    this.state = state;
    this.limit = limit;
    this.connections = new UnansweredConnections(world.monotonic());
  }

  /** Begins a connection if one is due, and returns at once. */
  public synchronized void connectIfDue() {
    boolean busy = pending != null && !pending.isDone();
    if (!busy && connections.isDue(world.monotonic())) {
      pending = group.spawn("new connection", this::connect);
    }
  }

  /** For how long new connections to this server process have gone unanswered. */
  public Duration unansweredFor() {
    return connections.unansweredFor(state.starts());
  }

  /** Opens one connection and waits for its answer. */
  void connect() {
    long starts = state.starts();
    if (isAnswered.test(limit)) {
      connections.answered(world.monotonic());
    } else {
      connections.unanswered(limit, starts);
      LOG.warn("PostgreSQL did not answer a new connection within {} s", limit.toSeconds());
    }
  }
}
