package dev.ordeal.containers.etcd;

import dev.ordeal.containers.addresses.Addresses;
import dev.ordeal.containers.addresses.Endpoint;
import dev.ordeal.containers.probes.HttpService;
import dev.ordeal.containers.store.ContainerStore;
import dev.ordeal.containers.store.ContainerStore.Fsyncs;
import dev.ordeal.containers.store.MemberClient;
import dev.ordeal.containers.store.Metrics;
import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Inspects etcd in containers. */
public final class EtcdContainers implements ContainerStore {
  private static final int CLIENT_PORT = StoreKind.ETCD.clientPort();
  private static final String FSYNC_METRIC = "etcd_disk_wal_fsync_duration_seconds_";

  @Override
  public MemberClient client(EnvironmentPlan plan, Addresses addresses, NodeName member) {
    return new EtcdClient(addresses.of(member, CLIENT_PORT), plan.security());
  }

  @Override
  public String user() {
    return "etcd";
  }

  @Override
  public Optional<byte[]> ping(EnvironmentPlan plan, int port) {
    return Optional.of(
        "GET /version HTTP/1.0\r\nHost: ordeal\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
  }

  @Override
  public Fsyncs fsyncs(String address, ConnectionSecurity security) throws IOException {
    var member = new HttpService(new Endpoint(address, CLIENT_PORT), security);
    return fsyncsIn(Metrics.read(member, "/metrics"));
  }

  static Fsyncs fsyncsIn(Metrics metrics) throws IOException {
    return new Fsyncs(metrics.value(FSYNC_METRIC + "sum"), metrics.value(FSYNC_METRIC + "count"));
  }
}
