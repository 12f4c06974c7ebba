package dev.ordeal.live.consul;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.live.machine.Machine;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.network.HttpService;
import dev.ordeal.live.probes.StoreProbes.Fsyncs;
import dev.ordeal.live.sessions.ProtocolGreetings;
import dev.ordeal.live.store.LiveStore;
import dev.ordeal.live.store.MemberClient;
import dev.ordeal.live.store.Metrics;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Inspects Consul. */
public final class LiveConsul implements LiveStore {
  private static final int CLIENT_PORT = StoreKind.CONSUL.clientPort();

  /** The milliseconds for appending to the log, as the leader and as a follower. */
  private static final List<String> LOG_METRICS =
      List.of("consul_raft_leader_dispatchLog", "consul_raft_rpc_appendEntries_storeLogs");

  private static final String RELOAD =
      "for p in /proc/[0-9]*; do [ \"$(cat $p/comm)\" != consul ] || kill -HUP ${p#/proc/}; done";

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
    return !plan.offers(Capability.INSTRUMENTED_MEMBERS)
            && StoreKind.CONSUL.peerPorts().contains(port)
        ? Optional.empty()
        : Optional.of(ProtocolGreetings.httpGet("/v1/status/leader"));
  }

  /** The relay answers on the other ports. */
  @Override
  public boolean hasTlsOn(int port) {
    return port == CLIENT_PORT;
  }

  @Override
  public void reloadCertificate(Machine member) {
    member.exec(user(), Duration.ofSeconds(20), "sh", "-c", RELOAD);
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
