package dev.ordeal.containers.store;

import dev.ordeal.containers.consul.ConsulLaunch;
import dev.ordeal.containers.engine.MemberContainerPlan;
import dev.ordeal.containers.etcd.EtcdLaunch;
import dev.ordeal.containers.security.Secrets;
import dev.ordeal.containers.zookeeper.ZooKeeperLaunch;
import dev.ordeal.environment.plan.Images;
import dev.ordeal.environment.plan.StorePlan;
import dev.ordeal.environment.plan.StoreTimers;
import dev.ordeal.names.NodeName;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** How the containers of a store that Ordeal builds itself are started. */
public interface StoreLaunch {
  /**
   * The launch of {@code store}.
   *
   * @param nodes the nodes whose agents use the store
   * @param secrets empty without TLS
   */
  static StoreLaunch of(
      StorePlan store, List<NodeName> nodes, Images images, Optional<Secrets> secrets) {
    String image = images.store(store.kind());
    return switch (store.timers()) {
      case StoreTimers.Etcd _ -> new EtcdLaunch(store, secrets);
      case StoreTimers.ZooKeeper timers -> new ZooKeeperLaunch(store.members(), timers, secrets);
      case StoreTimers.Consul timers ->
          new ConsulLaunch(store.members(), nodes, timers, image, secrets);
    };
  }

  /** The container of a member; {@code bare} has its name, addresses and the store's image. */
  MemberContainerPlan member(MemberContainerPlan bare);

  /** The settings with which an agent logs in, for the store's section of {@code patroni.yml}. */
  Map<String, Object> agentLogin(Secrets secrets);

  /** With these variables, the store's own client in a member logs in as the administrator. */
  default Map<String, String> clientVariables(Secrets secrets) {
    return Map.of();
  }

  /** The container of a node, with what the store needs there. */
  default MemberContainerPlan node(MemberContainerPlan node) {
    return node;
  }

  /** The images that it derives from the store's image and from {@code nodeImages}. */
  default List<DerivedImage> derivedImages(Collection<String> nodeImages) {
    return List.of();
  }
}
