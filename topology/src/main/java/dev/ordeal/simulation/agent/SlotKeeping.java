package dev.ordeal.simulation.agent;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.postgres.slots.PhysicalSlots;
import dev.ordeal.simulation.postgres.ReplicationSlots;
import dev.ordeal.simulation.postgres.SimulatedServer;
import java.util.Set;

/** Creates missing replication slots and drops unneeded ones. */
final class SlotKeeping {
  private final String name;
  private final SimulatedServer server;
  private final SimulatedLocalSession session;
  private final SimulatedServerConfiguration configuration;

  /**
   * @param name the name of this node
   */
  SlotKeeping(
      String name,
      SimulatedServer server,
      SimulatedLocalSession session,
      SimulatedServerConfiguration configuration) {
    this.name = name;
    this.server = server;
    this.session = session;
    this.configuration = configuration;
  }

  /**
   * Creates and drops slots as the cluster state requires.
   *
   * @param retained slots of absent members
   */
  void keep(StoreView store, boolean isLeader, Set<String> retained) {
    if (!configuration.dynamic().slots().used()) {
      return;
    }
    Set<String> wanted =
        PhysicalSlots.wanted(store, configuration.dynamic(), name, isLeader, retained).keySet();
    if (!session.run(() -> change(wanted))) {
      throw new PortFailure.Unavailable("could not update the replication slots");
    }
  }

  private void change(Set<String> wanted) {
    ReplicationSlots slots = server.data().slots();
    for (String slot : slots.names()) {
      boolean drops = !configuration.dynamic().paused() && !server.isActive(slot);
      if (drops && !wanted.contains(slot)) {
        slots.drop(slot);
      }
    }
    for (String slot : wanted) {
      if (!slots.contains(slot)) {
        slots.create(slot);
      }
    }
  }
}
