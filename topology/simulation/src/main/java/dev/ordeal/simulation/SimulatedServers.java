package dev.ordeal.simulation;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.environment.steady.ObservedStart;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.network.HostPresence;
import java.time.Duration;
import java.util.Optional;

/**
 * Answers, for the simulated servers, the queries that {@link ObservedStart} makes while an
 * environment with a user's proxy starts.
 */
record SimulatedServers(SimulatedCluster cluster, Probes probes) implements ObservedStart.Servers {
  private static final Duration LIMIT = Duration.ofSeconds(5);

  /** The simulation has no passwords. */
  @Override
  public Optional<SessionFailure> loginFailure(NodeName node) {
    return Optional.empty();
  }

  /** A simulated standby replays no archived segments. */
  @Override
  public boolean isArchiveFed(NodeName node) {
    return false;
  }

  @Override
  public Lsn createTables(NodeName primary, boolean switchWal) throws SessionFailure {
    try (SimulatedSession session =
        SimulatedSessions.open(cluster, new Sessions.Entry.Beside(primary), LIMIT)) {
      session.createTables(LIMIT);
    }
    return probes
        .server(primary, LIMIT)
        .lsn()
        .orElseThrow(() -> new EnvironmentFailed("the leader does not report its WAL position"));
  }

  @Override
  public boolean routeListens() {
    return cluster.plan().proxyNames().stream()
        .anyMatch(proxy -> cluster.proxy(proxy).presence() == HostPresence.LISTENING);
  }

  /** The sensors see everything. */
  @Override
  public void chooseSensors() {}
}
