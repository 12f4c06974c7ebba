package dev.ordeal.agent.postgres.connection;

import dev.ordeal.agent.postgres.process.ServerStateTracker;
import dev.ordeal.world.Moment;
import dev.ordeal.world.Task;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically opens a new connection, in the background. If only the postmaster hangs, open
 * sessions go on, the agent's own included, but no client can connect any more.
 *
 * <p>The connection ends before the login, so it takes none of {@code max_connections} and costs
 * the server one short-lived process. Any response counts as an answer, such as that it has too
 * many clients or is starting; so is a refused or closed connection.
 */
public final class ConnectionProbe {
  private static final Logger LOG = LoggerFactory.getLogger(ConnectionProbe.class);

  /** While the queue of a Unix socket is full. */
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

  /**
   * Requests GSSAPI encryption. If the client leaves after the answer, the server logs nothing,
   * unlike after a request for TLS.
   */
  private static final byte[] REQUEST = {0, 0, 0, 8, 0x04, (byte) 0xd2, 0x16, 0x30};

  private final World world;
  private final TaskGroup group;
  private final LocalAddress address;
  private final ServerStateTracker state;
  private final Duration limit;
  private final UnansweredConnections connections;
  private @Nullable Task pending;

  public ConnectionProbe(World world, LocalAddress address, ServerStateTracker state) {
    this(world, address, state, UnansweredConnections.LIMIT);
  }

  /**
   * @param limit how long a connection waits for an answer
   */
  ConnectionProbe(World world, LocalAddress address, ServerStateTracker state, Duration limit) {
    this.world = world;
    this.group = world.group("new connections");
    this.address = address;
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
    if (isAnswered()) {
      connections.answered(world.monotonic());
    } else {
      connections.unanswered(limit, starts);
      LOG.warn("PostgreSQL did not answer a new connection within {} s", limit.toSeconds());
    }
  }

  private boolean isAnswered() {
    Moment end = world.monotonic().plus(limit);
    while (world.monotonic().isBefore(end)) {
      try (Socket socket = address.connect(millisecondsUntil(end))) {
        socket.setSoTimeout(millisecondsUntil(end));
        socket.getOutputStream().write(REQUEST);
        socket.getInputStream().read();
        return true;
      } catch (SocketTimeoutException e) {
        world.sleep(RETRY_INTERVAL);
      } catch (IOException e) {
        return true;
      }
    }
    return false;
  }

  /** At least 1, since 0 would mean no limit. */
  private int millisecondsUntil(Moment end) {
    return (int) Math.max(1, end.since(world.monotonic()).toMillis());
  }
}
