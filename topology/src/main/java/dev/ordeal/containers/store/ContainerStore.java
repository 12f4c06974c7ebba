package dev.ordeal.containers.store;

import dev.ordeal.containers.addresses.Addresses;
import dev.ordeal.containers.etcd.EtcdContainers;
import dev.ordeal.containers.probes.StoreProbes;
import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.StorePlan;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.util.List;

/** Everything in the container world that depends on the kind of the configuration store. */
public interface ContainerStore {
  /** The adapter for {@code kind}. */
  static ContainerStore of(StoreKind kind) {
    return switch (kind) {
      case ETCD -> new EtcdContainers();
      case ZOOKEEPER, CONSUL -> throw new UnsupportedOperationException(kind.title());
    };
  }

  /** The command line of the server of {@code member}. */
  List<String> arguments(StorePlan store, NodeName member, ConnectionSecurity security);

  /** Connects to the store of {@code plan}; the members need not run yet. */
  StoreProbes probes(EnvironmentPlan plan, Addresses addresses);

  /** The operating system user that runs the server in Ordeal's image. */
  String user();

  /** A request that a member answers at once on each of its ports; it shows the state of a link. */
  byte[] ping();

  /**
   * Queries the member at {@code address} for the time that it has spent in fsync.
   *
   * @throws IOException if it does not answer, or does not report that
   */
  Fsyncs fsyncs(String address, ConnectionSecurity security) throws IOException;

  /** The total duration and number of a member's fsync calls since its start. */
  record Fsyncs(double seconds, double calls) {}
}
