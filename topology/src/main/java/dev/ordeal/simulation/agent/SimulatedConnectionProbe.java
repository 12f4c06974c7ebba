package dev.ordeal.simulation.agent;

import dev.ordeal.agent.postgres.connection.UnansweredConnections;
import dev.ordeal.simulation.postgres.SimulatedServer;
import dev.ordeal.world.Moment;
import dev.ordeal.world.SimulatedWorld;
import java.time.Duration;
import java.util.Optional;

/**
 * The agent's {@code ConnectionProbe} without connections: it derives from the state of the
 * postmaster which of them would have been answered. Only connections of later observations than
 * the one that began them are known to have waited in vain.
 */
final class SimulatedConnectionProbe {
  private final SimulatedWorld world;
  private final SimulatedServer server;
  private final UnansweredConnections connections;
  private long incarnation;
  private Optional<Moment> waitingSince = Optional.empty();

  SimulatedConnectionProbe(SimulatedWorld world, SimulatedServer server) {
    this.world = world;
    this.server = server;
    this.connections = new UnansweredConnections(world.monotonic());
    this.incarnation = server.incarnation();
  }

  /** For how long new connections have waited in vain; called at every observation. */
  Duration unansweredFor() {
    Moment now = world.monotonic();
    boolean refused = !server.isAlive();
    if (refused || server.acceptsLogins() || server.incarnation() != incarnation) {
      incarnation = server.incarnation();
      waitingSince = Optional.empty();
      if (connections.isDue(now)) {
        connections.answered(now);
      }
    } else if (waitingSince.isEmpty()) {
      waitingSince = Optional.of(now).filter(connections::isDue);
    } else if (!now.isBefore(waitingSince.get().plus(UnansweredConnections.LIMIT))) {
      connections.unanswered(UnansweredConnections.LIMIT, incarnation);
      waitingSince = Optional.of(now);
    }
    return connections.unansweredFor(incarnation);
  }
}
