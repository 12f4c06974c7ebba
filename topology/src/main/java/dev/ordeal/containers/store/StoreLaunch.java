package dev.ordeal.containers.store;

import dev.ordeal.containers.consul.ConsulLaunch;
import dev.ordeal.containers.engine.MemberContainerPlan;
import dev.ordeal.containers.etcd.EtcdLaunch;
import dev.ordeal.containers.zookeeper.ZooKeeperLaunch;
import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.environment.plan.Images;
import dev.ordeal.environment.plan.StorePlan;
import dev.ordeal.environment.plan.StoreTimers;
import dev.ordeal.names.NodeName;
import java.util.Collection;
import java.util.List;

/** How the containers of a store that Ordeal builds itself are started. */
public interface StoreLaunch {
  /**
   * The launch of {@code store}.
   *
   * @param nodes the nodes whose agents use the store
   */
  static StoreLaunch of(
      StorePlan store, List<NodeName> nodes, Images images, ConnectionSecurity security) {
    String image = images.store(store.kind());
    return switch (store.timers()) {
      case StoreTimers.Etcd _ -> new EtcdLaunch(store, security);
      case StoreTimers.ZooKeeper timers -> new ZooKeeperLaunch(store.members(), timers);
      case StoreTimers.Consul timers -> new ConsulLaunch(store.members(), nodes, timers, image);
    };
  }

  /** The container of a member; {@code bare} has its name, addresses and the store's image. */
  MemberContainerPlan member(MemberContainerPlan bare);

  /** The container of a node, with what the store needs there. */
  default MemberContainerPlan node(MemberContainerPlan node) {
    return node;
  }

  /** The images that it derives from the store's image and from {@code nodeImages}. */
  default List<DerivedImage> derivedImages(Collection<String> nodeImages) {
    return List.of();
  }
}
