package dev.ordeal.simulation.agent;

import dev.ordeal.simulation.delays.DelaySampler;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.postgres.SimulatedServer;
import dev.ordeal.world.Moment;
import dev.ordeal.world.SimulatedWorld;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** The agent's own session to its server, with a time limit for each statement. */
final class SimulatedLocalSession {
  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private final SimulatedWorld world;
  private final SimulatedServer server;
  private final DelaySampler delays;

  /** The incarnation of the server that the open session belongs to. */
  private long openTo = -1;

  SimulatedLocalSession(SimulatedWorld world, SimulatedServer server, DelaySampler delays) {
    this.world = world;
    this.server = server;
    this.delays = delays;
  }

  /** Runs a query; empty where the connection is lost or refused. */
  <T> Optional<T> ask(Supplier<T> statement) {
    world.sleep(Duration.ofNanos(delays.nanos(Delays::local) * 2 + delays.nanos(Delays::query)));
    Moment end = world.monotonic().plus(LIMIT);
    while (server.isAlive() && !answers()) {
      if (!world.monotonic().isBefore(end)) {
        return Optional.empty();
      }
      world.sleep(POLL_INTERVAL);
    }
    if (!server.acceptsConnections()) {
      return Optional.empty();
    }
    openTo = server.incarnation();
    return Optional.of(statement.get());
  }

  /** An open session needs no postmaster, a new one does. */
  private boolean answers() {
    return openTo == server.incarnation() ? server.runs() : server.acceptsLogins();
  }

  /** Runs a statement without a result; returns whether it succeeded. */
  boolean run(Runnable statement) {
    return ask(
            () -> {
              statement.run();
              return true;
            })
        .isPresent();
  }
}
