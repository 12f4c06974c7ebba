package dev.ordeal.live.store;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.live.machine.Machine;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.probes.StoreProbes;
import dev.ordeal.names.NodeName;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** What probes and faults need to know about a kind of store. */
public interface LiveStore {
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
  default void reloadCertificate(Machine member) {}
}
