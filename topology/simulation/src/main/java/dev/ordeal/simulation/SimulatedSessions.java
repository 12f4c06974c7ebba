package dev.ordeal.simulation;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.simulation.mistakes.Misbehaviour;
import dev.ordeal.simulation.mistakes.RepeatingSession;
import java.time.Duration;
import java.util.function.Supplier;

/** Opens client sessions over the same links as in containers. */
final class SimulatedSessions implements Sessions {
  private final Supplier<SimulatedCluster> running;

  SimulatedSessions(Supplier<SimulatedCluster> running) {
    this.running = running;
  }

  @Override
  public Session open(Entry entry, Duration limit) throws SessionFailure {
    SimulatedCluster cluster = running.get();
    return cluster.includes(Misbehaviour.REPEATS_COMMITS_OF_UNKNOWN_OUTCOME)
        ? new RepeatingSession(() -> open(cluster, entry, limit))
        : open(cluster, entry, limit);
  }

  static SimulatedSession open(SimulatedCluster cluster, Entry entry, Duration limit)
      throws SessionFailure {
    Link link = entry.link(cluster.plan());
    return new SimulatedSession(cluster.world(), cluster.network(), cluster.clients(), link, limit);
  }
}
