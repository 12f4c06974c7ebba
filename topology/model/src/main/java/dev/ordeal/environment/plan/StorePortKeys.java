package dev.ordeal.environment.plan;

import java.util.LinkedHashMap;
import java.util.SequencedMap;

/** The keys for the ports of a store in the environment file of a Compose copy. */
public final class StorePortKeys {
  private StorePortKeys() {}

  /** By the usual port for each purpose; that for clients is the first. */
  public static SequencedMap<Integer, String> of(StoreKind kind) {
    SequencedMap<Integer, String> keys = new LinkedHashMap<>();
    keys.put(kind.clientPort(), kind.product());
    keys.put(kind.peerPorts().getFirst(), kind.product() + "-peers");
    switch (kind) {
      case ETCD -> {}
      case ZOOKEEPER -> keys.put(kind.peerPorts().getLast(), "zookeeper-election");
      case CONSUL -> keys.put(kind.peerPorts().getLast(), "consul-gossip");
    }
    return keys;
  }

  /** What the port with this usual number is for, in one word. */
  public static String purpose(StoreKind kind, int usualPort) {
    return usualPort == kind.clientPort()
        ? "clients"
        : of(kind).getOrDefault(usualPort, "").replaceFirst(".*-", "");
  }
}
