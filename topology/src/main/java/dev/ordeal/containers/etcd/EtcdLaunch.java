package dev.ordeal.containers.etcd;

import dev.ordeal.containers.engine.MemberContainerPlan;
import dev.ordeal.containers.store.StoreLaunch;
import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.StorePlan;
import dev.ordeal.names.NodeName;
import java.util.List;
import java.util.stream.Collectors;

/** Starts etcd, configured by its command line. */
public record EtcdLaunch(StorePlan store, ConnectionSecurity security) implements StoreLaunch {
  private static final int CLIENT_PORT = StoreKind.ETCD.clientPort();
  private static final int PEER_PORT = StoreKind.ETCD.peerPorts().getFirst();

  @Override
  public MemberContainerPlan member(MemberContainerPlan bare) {
    NodeName member = bare.name();
    String cluster =
        store.members().stream()
            .map(each -> each + "=" + security.url(each + ":" + PEER_PORT))
            .collect(Collectors.joining(","));
    return bare.withCommand(
        List.of(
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
            "--log-level=warn"));
  }
}
