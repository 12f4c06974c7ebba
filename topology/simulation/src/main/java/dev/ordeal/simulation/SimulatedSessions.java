package dev.ordeal.simulation;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.running.ChangeStream;
import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions;
import java.time.Duration;
import java.util.function.Supplier;

/** Opens client sessions over the same links as in containers. */
record SimulatedSessions(Supplier<SimulatedCluster> running) implements Sessions {

  @Override
  public Session open(Entry entry, Duration limit) throws SessionFailure {
    return open(running.get(), entry, limit);
  }

  @Override
  public ChangeStream openChangeStream(String slot, Duration limit) throws SessionFailure {
    return open(running.get(), new Entry.Primary(), limit).consuming(slot);
  }

  static SimulatedSession open(SimulatedCluster cluster, Entry entry, Duration limit)
      throws SessionFailure {
    Link link = entry.link(cluster.plan());
    return new SimulatedSession(cluster.world(), cluster.network(), cluster.clients(), link, limit);
  }
}
