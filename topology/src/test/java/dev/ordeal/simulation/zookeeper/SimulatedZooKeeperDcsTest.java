package dev.ordeal.simulation.zookeeper;

import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.agent.policy.model.StoreCapability;
import dev.ordeal.agent.store.KeyValueDcs;
import dev.ordeal.agent.zookeeper.ZooKeeperApi;
import dev.ordeal.agent.zookeeper.ZooKeeperStore;
import dev.ordeal.contracts.dcs.DcsContract;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.StoreTimers;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.World;
import java.util.List;
import java.util.Set;

/** Runs the store contract on a simulated ZooKeeper. */
final class SimulatedZooKeeperDcsTest implements DcsContract {
  @Override
  public Set<StoreCapability> capabilities() {
    return Set.of(StoreCapability.SHARED_REVISIONS);
  }

  @Override
  public void at(TestBody body) {
    Ensemble.run(
        StoreTimers.usual(StoreKind.ZOOKEEPER),
        zk ->
            body.run(
                new Clients(
                    zk, connect(zk, "cluster"), connect(zk, "cluster"), connect(zk, "cluster2"))));
  }

  private static Dcs connect(Ensemble zk, String scope) {
    List<ZooKeeperApi> members = zk.store().members().stream().map(zk::client).toList();
    Dcs dcs =
        new KeyValueDcs(
            zk.world(),
            new ZooKeeperStore(zk.world(), members, zk.world().group("agent"), "/service", scope));
    dcs.useTiming(LIMIT, LIMIT);
    return dcs;
  }

  private record Clients(Ensemble zk, Dcs dcs, Dcs another, Dcs otherCluster) implements Place {
    @Override
    public World world() {
      return zk.world();
    }

    @Override
    public List<NodeName> members() {
      return zk.store().members();
    }

    @Override
    public NodeName leader() {
      return zk.leader();
    }

    @Override
    public void kill(NodeName member) {
      zk.store().kill(member);
    }

    @Override
    public void start(NodeName member) {
      zk.store().start(member);
    }

    @Override
    public void freeze(NodeName member) {
      zk.store().freeze(member);
    }

    @Override
    public void thaw(NodeName member) {
      zk.store().thaw(member);
    }
  }
}
