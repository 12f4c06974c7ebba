package dev.ordeal.containers.etcd;

import dev.ordeal.containers.addresses.Addresses;
import dev.ordeal.containers.probes.StoreProbes;
import dev.ordeal.containers.store.ContainerStore;
import dev.ordeal.containers.store.ContainerStore.Fsyncs;
import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.StorePlan;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/** Runs and inspects etcd in containers. */
public final class EtcdContainers implements ContainerStore {
  private static final int CLIENT_PORT = StoreKind.ETCD.clientPort();
  private static final int PEER_PORT = StoreKind.ETCD.peerPorts().getFirst();
  private static final int METRICS_TIMEOUT_MILLIS = 1000;
  private static final String FSYNC_METRIC = "etcd_disk_wal_fsync_duration_seconds_";

  @Override
  public List<String> arguments(StorePlan store, NodeName member, ConnectionSecurity security) {
    String cluster =
        store.members().stream()
            .map(each -> each + "=" + security.url(each + ":" + PEER_PORT))
            .collect(Collectors.joining(","));
    return List.of(
        "--name=" + member,
        "--listen-client-urls=" + security.url("0.0.0.0:" + CLIENT_PORT),
        "--advertise-client-urls=" + security.url(member + ":" + CLIENT_PORT),
        "--listen-peer-urls=" + security.url("0.0.0.0:" + PEER_PORT),
        "--initial-advertise-peer-urls=" + security.url(member + ":" + PEER_PORT),
        "--initial-cluster=" + cluster,
        "--initial-cluster-state=new",
        "--heartbeat-interval=" + store.heartbeatInterval().toMillis(),
        "--election-timeout=" + store.electionTimeout().toMillis(),
        "--pre-vote=" + store.preVote(),
        "--log-level=warn");
  }

  @Override
  public StoreProbes probes(EnvironmentPlan plan, Addresses addresses) {
    return new EtcdProbes(
        plan.store().members().stream()
            .map(member ->
                new MemberClient(member, addresses.of(member, CLIENT_PORT), plan.security()))
            .toList());
  }

  @Override
  public String user() {
    return "etcd";
  }

  @Override
  public byte[] ping() {
    return "GET /version HTTP/1.0\r\nHost: ordeal\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
  }

  @Override
  public Fsyncs fsyncs(String address, ConnectionSecurity security) throws IOException {
    URLConnection connection =
        URI.create(security.url(address + ":" + CLIENT_PORT) + "/metrics").toURL().openConnection();
    connection.setConnectTimeout(METRICS_TIMEOUT_MILLIS);
    connection.setReadTimeout(METRICS_TIMEOUT_MILLIS);
    try (var answer = connection.getInputStream()) {
      return fsyncsIn(new String(answer.readAllBytes(), StandardCharsets.UTF_8));
    }
  }

  /** Parses the response of {@code /metrics}. */
  static Fsyncs fsyncsIn(String metrics) throws IOException {
    return new Fsyncs(value(metrics, FSYNC_METRIC + "sum"), value(metrics, FSYNC_METRIC + "count"));
  }

  private static double value(String metrics, String name) throws IOException {
    return metrics
        .lines()
        .filter(line -> line.startsWith(name + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
        .findFirst()
        .orElseThrow(() -> new IOException("etcd does not report the metric " + name));
  }
}
