package dev.ordeal.environment.plan;

import dev.ordeal.names.NodeName;
import java.util.List;
import java.util.Map;

/**
 * The software of the configuration store, with what both worlds need to know about it. How it runs
 * is behind {@code ContainerStore} and {@code SimulatedStore}.
 */
public enum StoreKind {
  ETCD("etcd", "etcd3", 2379, 2380);

  /** The kind of an environment that names none. */
  public static final StoreKind DEFAULT = ETCD;

  private final String product;
  private final String section;
  private final int clientPort;
  private final int peerPort;

  StoreKind(String product, String section, int clientPort, int peerPort) {
    this.product = product;
    this.section = section;
    this.clientPort = clientPort;
    this.peerPort = peerPort;
  }

  /** Its name in messages, in the name of its image, and in the default names of members. */
  public String product() {
    return product;
  }

  /** The port to which agents connect. */
  public int clientPort() {
    return clientPort;
  }

  /** The ports on which members connect to each other. */
  public List<Integer> peerPorts() {
    return List.of(peerPort);
  }

  /** The entries of {@code patroni.yml} that connect an agent to {@code members}. */
  public Map<String, Object> agentConfiguration(List<NodeName> members) {
    List<String> hosts = members.stream().map(member -> member + ":" + clientPort).toList();
    return Map.of(section, Map.of("hosts", hosts));
  }
}
