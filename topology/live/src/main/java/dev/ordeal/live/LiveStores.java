package dev.ordeal.live;

import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.live.consul.LiveConsul;
import dev.ordeal.live.etcd.LiveEtcd;
import dev.ordeal.live.store.LiveStore;
import dev.ordeal.live.zookeeper.LiveZooKeeper;

/** Chooses the adapter for a kind of store. */
public final class LiveStores {
  private LiveStores() {}

  /** The adapter for {@code kind}. */
  public static LiveStore of(StoreKind kind) {
    return switch (kind) {
      case ETCD -> new LiveEtcd();
      case ZOOKEEPER -> new LiveZooKeeper();
      case CONSUL -> new LiveConsul();
    };
  }
}
