package dev.ordeal.live.discovery;

import dev.ordeal.environment.plan.StoreKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What discovery has observed of a running ZooKeeper or Consul.
 *
 * @param isServer whether it votes; otherwise it only passes requests on
 * @param ports the known ones, by the port that {@code kind} has for the same purpose
 * @param servers those of its cluster, as far as they are known
 */
record SeenStore(
    StoreKind kind, boolean isServer, SortedMap<Integer, Integer> ports, List<TargetPort> servers) {
  Optional<Integer> clientPort() {
    return Optional.ofNullable(ports.get(kind.clientPort()));
  }

  /** What one of its listening ports is for. */
  Protocol protocol(int port) {
    return ports.entrySet().stream()
        .filter(each -> each.getValue() == port)
        .map(Map.Entry::getKey)
        .findFirst()
        .map(
            purpose -> purpose == kind.clientPort() ? Protocol.STORE_CLIENTS : Protocol.STORE_PEERS)
        .orElse(Protocol.OTHER);
  }
}
