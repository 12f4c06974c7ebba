package dev.ordeal.containers.consul;

import dev.ordeal.containers.addresses.Addresses;
import dev.ordeal.containers.addresses.Endpoint;
import dev.ordeal.containers.probes.HttpService;
import dev.ordeal.containers.store.ContainerStore;
import dev.ordeal.containers.store.MemberClient;
import dev.ordeal.containers.store.Metrics;
import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Inspects Consul in containers. */
public final class ConsulContainers implements ContainerStore {
  private static final int CLIENT_PORT = StoreKind.CONSUL.clientPort();

  /** The milliseconds for appending to the log, as the leader and as a follower. */
  private static final List<String> LOG_METRICS =
      List.of("consul_raft_leader_dispatchLog", "consul_raft_rpc_appendEntries_storeLogs");

  @Override
  public MemberClient client(EnvironmentPlan plan, Addresses addresses, NodeName member) {
    return new ConsulClient(
        new HttpService(addresses.of(member, CLIENT_PORT), plan.security()),
        address -> addresses.memberAt(address).equals(Optional.of(member.value())));
  }

  @Override
  public String user() {
    return "consul";
  }

  /** In Ordeal's own containers a relay listens on the peer ports, and answers this too. */
  @Override
  public Optional<byte[]> ping(EnvironmentPlan plan, int port) {
    return plan.compose().isPresent() && StoreKind.CONSUL.peerPorts().contains(port)
        ? Optional.empty()
        : Optional.of(
            "GET /v1/status/leader HTTP/1.0\r\nHost: ordeal\r\n\r\n"
                .getBytes(StandardCharsets.US_ASCII));
  }

  @Override
  public Fsyncs fsyncs(String address, ConnectionSecurity security) throws IOException {
    var member = new HttpService(new Endpoint(address, CLIENT_PORT), security);
    return fsyncsIn(Metrics.read(member, "/v1/agent/metrics?format=prometheus"));
  }

  /** A metric exists only after its first sample. */
  static Fsyncs fsyncsIn(Metrics metrics) throws IOException {
    List<String> present =
        LOG_METRICS.stream().filter(name -> metrics.find(name + "_count").isPresent()).toList();
    double millis = 0;
    double calls = 0;
    for (String name : present.isEmpty() ? LOG_METRICS : present) {
      millis += metrics.value(name + "_sum");
      calls += metrics.value(name + "_count");
    }
    return new Fsyncs(millis / 1000, calls);
  }
}
