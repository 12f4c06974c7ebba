package dev.ordeal.containers.store;

import dev.ordeal.containers.engine.MemberContainerPlan;
import dev.ordeal.live.security.Secrets;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** How the containers of a store that Ordeal builds itself are started. */
public interface StoreLaunch {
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
