package dev.ordeal.simulation.agent;

import dev.ordeal.agent.postgres.control.LocalQueries;
import dev.ordeal.simulation.delays.DelaySampler;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.postgres.SimulatedServer;
import dev.ordeal.world.Moment;
import dev.ordeal.world.SimulatedWorld;
import java.sql.SQLException;
import java.time.Duration;

/** One session of the agent to its server, with a time limit for each statement. */
final class SimulatedLocalSession {
  static final String CONNECTION_FAILURE = "08006";
  static final Duration POLL_INTERVAL = Duration.ofMillis(20);
  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final long CLOSED = -1;

  private final SimulatedWorld world;
  private final SimulatedServer server;
  private final DelaySampler delays;

  /** The incarnation of the server that the open session belongs to. */
  private long openTo = CLOSED;

  SimulatedLocalSession(SimulatedWorld world, SimulatedServer server, DelaySampler delays) {
    this.world = world;
    this.server = server;
    this.delays = delays;
  }

  /** Returns at the instant at which the server executes a statement. */
  SimulatedServer reach() throws SQLException {
    world.sleep(Duration.ofNanos(delays.nanos(Delays::local) * 2 + delays.nanos(Delays::query)));
    return connect();
  }

  /** Logs in, unless the session is open. */
  SimulatedServer connect() throws SQLException {
    Moment end = world.monotonic().plus(LIMIT);
    while (server.isAlive() && !answers()) {
      if (!world.monotonic().isBefore(end)) {
        throw failed("the server does not answer", CONNECTION_FAILURE);
      }
      world.sleep(POLL_INTERVAL);
    }
    if (!server.acceptsConnections()) {
      throw server.isAlive()
          ? failed(
              "the database system is starting up or shutting down",
              LocalQueries.CANNOT_CONNECT_NOW)
          : failed("connection refused", CONNECTION_FAILURE);
    }
    openTo = server.incarnation();
    return server;
  }

  private SQLException failed(String message, String state) {
    close();
    return new SQLException(message, state);
  }

  /** An open session needs no postmaster, a new one does. */
  private boolean answers() {
    return openTo == server.incarnation() ? server.runs() : server.acceptsLogins();
  }

  void close() {
    openTo = CLOSED;
  }
}
