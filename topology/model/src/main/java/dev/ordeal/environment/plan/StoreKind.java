package dev.ordeal.environment.plan;

import dev.ordeal.names.NodeName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The software of the configuration store, with what both worlds need to know about it. How it runs
 * is behind {@code StoreLaunch}, {@code LiveStore} and {@code SimulatedStore}.
 */
public enum StoreKind {
  ETCD("etcd", "etcd", 2379, 2380),
  /** The peer ports are for replication, on which only the leader listens, and for elections. */
  ZOOKEEPER("zookeeper", "ZooKeeper", 2181, 2888, 3888),
  /** The peer ports are for Raft and forwarded requests, and for gossip. */
  CONSUL("consul", "Consul", 8500, 8300, 8301);

  /** The kind of an environment that names none. */
  public static final StoreKind DEFAULT = ETCD;

  private final String product;
  private final String title;
  private final int clientPort;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
  private final List<Integer> peerPorts;

  StoreKind(String product, String title, int clientPort, Integer... peerPorts) {
    this.product = product;
    this.title = title;
    this.clientPort = clientPort;
    this.peerPorts = List.of(peerPorts);
  }

  /** Its name in environment files, in the name of its image, and in default names of members. */
  public String product() {
    return product;
  }

  /** Its name in sentences. */
  public String title() {
    return title;
  }

  /** Whether it has timers for leases besides the agents' renewals. */
  public boolean hasOwnTimers() {
    return this != ETCD;
  }

  /** The port to which agents connect. */
  public int clientPort() {
    return clientPort;
  }

  /** The ports on which members connect to each other. */
  public List<Integer> peerPorts() {
    return peerPorts;
  }

  /** The default names of {@code count} members. */
  public List<NodeName> members(int count) {
    return IntStream.rangeClosed(1, count).mapToObj(i -> new NodeName(product + i)).toList();
  }

  /**
   * The ports of the store's own client agent, if each node runs one. The node's HA agent then
   * connects to that agent alone.
   */
  public Optional<ClientAgent> clientAgent() {
    return this == CONSUL
        ? Optional.of(new ClientAgent(peerPorts.getFirst(), peerPorts.getLast()))
        : Optional.empty();
  }

  /**
   * @param requestPort the port of the members to which it forwards requests
   * @param gossipPort the port on which all members and client agents connect to each other
   */
  public record ClientAgent(int requestPort, int gossipPort) {}

  /** The entries of {@code patroni.yml} that connect an agent to {@code members}. */
  public Map<String, Map<String, Object>> agentConfiguration(List<NodeName> members) {
    List<String> hosts = members.stream().map(member -> member + ":" + clientPort).toList();
    return switch (this) {
      case ETCD -> Map.of("etcd3", Map.of("hosts", hosts));
      case ZOOKEEPER -> Map.of("zookeeper", Map.of("hosts", hosts));
      case CONSUL -> Map.of("consul", Map.of("host", "127.0.0.1:" + clientPort));
    };
  }
}
