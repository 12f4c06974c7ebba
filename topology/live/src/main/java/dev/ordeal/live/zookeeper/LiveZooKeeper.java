package dev.ordeal.live.zookeeper;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.probes.StoreProbes.Fsyncs;
import dev.ordeal.live.store.LiveStore;
import dev.ordeal.live.store.MemberClient;
import dev.ordeal.live.store.Metrics;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Inspects ZooKeeper. */
public final class LiveZooKeeper implements LiveStore {
  private static final int CLIENT_PORT = StoreKind.ZOOKEEPER.clientPort();
  private static final int QUORUM_PORT = StoreKind.ZOOKEEPER.peerPorts().getFirst();

  @Override
  public MemberClient client(EnvironmentPlan plan, Addresses addresses, NodeName member) {
    return new ZooKeeperClient(addresses.of(member, CLIENT_PORT));
  }

  @Override
  public String user() {
    return "zookeeper";
  }

  @Override
  public boolean servesHttp() {
    return false;
  }

  @Override
  public Optional<byte[]> ping(EnvironmentPlan plan, int port) {
    return StoreKind.ZOOKEEPER.peerPorts().contains(port)
        ? Optional.empty()
        : Optional.of("srvr".getBytes(StandardCharsets.US_ASCII));
  }

  @Override
  public boolean alwaysListens(int port) {
    return port != QUORUM_PORT;
  }

  /** It watches its certificate file. */
  @Override
  public boolean hasTlsOn(int port) {
    return true;
  }

  static Fsyncs fsyncsIn(Metrics metrics) throws IOException {
    return new Fsyncs(metrics.value("zk_sum_fsynctime") / 1000, metrics.value("zk_cnt_fsynctime"));
  }
}
