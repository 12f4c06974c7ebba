package dev.ordeal.containers;

import dev.ordeal.containers.consul.ConsulLaunch;
import dev.ordeal.containers.etcd.EtcdLaunch;
import dev.ordeal.containers.store.StoreLaunch;
import dev.ordeal.containers.zookeeper.ZooKeeperLaunch;
import dev.ordeal.environment.plan.Images;
import dev.ordeal.environment.plan.StorePlan;
import dev.ordeal.environment.plan.StoreTimers;
import dev.ordeal.live.security.Secrets;
import dev.ordeal.names.NodeName;
import java.util.List;
import java.util.Optional;

/** Chooses how a kind of store is started. */
public final class StoreLaunches {
  private StoreLaunches() {}

  /**
   * The launch of {@code store}.
   *
   * @param nodes the nodes whose agents use the store
   * @param secrets empty without TLS
   */
  public static StoreLaunch of(
      StorePlan store, List<NodeName> nodes, Images images, Optional<Secrets> secrets) {
    String image = images.store(store.kind());
    return switch (store.timers()) {
      case StoreTimers.Etcd _ -> new EtcdLaunch(store, secrets);
      case StoreTimers.ZooKeeper timers -> new ZooKeeperLaunch(store.members(), timers, secrets);
      case StoreTimers.Consul timers ->
          new ConsulLaunch(store.members(), nodes, timers, image, secrets);
    };
  }
}
