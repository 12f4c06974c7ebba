package dev.ordeal.simulation;

import dev.ordeal.environment.plan.StorePlan;
import dev.ordeal.simulation.consul.SimulatedConsul;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.etcd.SimulatedEtcd;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.store.SimulatedStore;
import dev.ordeal.simulation.zookeeper.SimulatedZooKeeper;
import dev.ordeal.world.SimulatedWorld;

/** Chooses the simulation of a kind of store. */
public final class SimulatedStores {
  private SimulatedStores() {}

  /** The store that {@code plan} declares, with no member started. */
  public static SimulatedStore of(
      StorePlan plan, SimulatedWorld world, Network network, Delays delays) {
    return switch (plan.kind()) {
      case ETCD -> new SimulatedEtcd(world, network, plan, delays);
      case ZOOKEEPER -> new SimulatedZooKeeper(world, network, plan, delays);
      case CONSUL -> new SimulatedConsul(world, network, plan, delays);
    };
  }
}
