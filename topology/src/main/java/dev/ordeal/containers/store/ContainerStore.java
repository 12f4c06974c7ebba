package dev.ordeal.containers.store;

import dev.ordeal.containers.addresses.Addresses;
import dev.ordeal.containers.consul.ConsulContainers;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.containers.etcd.EtcdContainers;
import dev.ordeal.containers.probes.StoreProbes;
import dev.ordeal.containers.zookeeper.ZooKeeperContainers;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.names.NodeName;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** What probes and faults need to know about a kind of store; {@link StoreLaunch} starts it. */
public interface ContainerStore {
  /** The adapter for {@code kind}. */
  static ContainerStore of(StoreKind kind) {
    return switch (kind) {
      case ETCD -> new EtcdContainers();
      case ZOOKEEPER -> new ZooKeeperContainers();
      case CONSUL -> new ConsulContainers();
    };
  }

  /** A client of {@code member}, which need not run yet. */
  MemberClient client(EnvironmentPlan plan, Addresses addresses, NodeName member);

  /** Connects to the store of {@code plan}; the members need not run yet. */
  default StoreProbes probes(EnvironmentPlan plan, Addresses addresses) {
    Map<NodeName, MemberClient> clients = new LinkedHashMap<>();
    plan.store().members().forEach(member -> clients.put(member, client(plan, addresses, member)));
    return new MemberProbes(clients);
  }

  /** The operating system user that runs the server in Ordeal's image. */
  String user();

  /** Whether clients connect by HTTP, to a URL. */
  default boolean servesHttp() {
    return true;
  }

  /**
   * A request that a member answers at once on {@code port}; it shows the state of a link. Empty if
   * the member answers only its peers there, and closes the connection at an invalid request.
   */
  Optional<byte[]> ping(EnvironmentPlan plan, int port);

  /** Whether every running member listens on {@code port}, not only the leader. */
  default boolean alwaysListens(int port) {
    return true;
  }

  /** Whether a member of an environment with TLS expects a handshake on {@code port}. */
  boolean hasTlsOn(int port);

  /** Makes a running member load its certificate file again. */
  default void reloadCertificate(MemberContainer member) {}
}
