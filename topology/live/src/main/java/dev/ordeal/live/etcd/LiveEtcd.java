package dev.ordeal.live.etcd;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.probes.StoreProbes.Fsyncs;
import dev.ordeal.live.sessions.ProtocolGreetings;
import dev.ordeal.live.store.LiveStore;
import dev.ordeal.live.store.MemberClient;
import dev.ordeal.live.store.Metrics;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.util.Optional;

/** Inspects etcd. */
public final class LiveEtcd implements LiveStore {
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
    return Optional.of(ProtocolGreetings.httpGet("/version"));
  }

  /** It reads its certificate at every handshake. */
  @Override
  public boolean hasTlsOn(int port) {
    return true;
  }

  static Fsyncs fsyncsIn(Metrics metrics) throws IOException {
    return new Fsyncs(metrics.value(FSYNC_METRIC + "sum"), metrics.value(FSYNC_METRIC + "count"));
  }
}
