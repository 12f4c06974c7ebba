package dev.ordeal.containers.probes;

import dev.ordeal.containers.addresses.AddressPlan;
import dev.ordeal.containers.configuration.PatroniConfiguration;
import dev.ordeal.containers.sessions.JdbcConnector.Login;
import dev.ordeal.environment.Probes;
import dev.ordeal.environment.ReplicationTree;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.SyncKey;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Probes the members at their containers' own addresses, not through links. Works only where this
 * machine reaches them: on Linux, not with an engine in a virtual machine.
 */
public final class ContainerProbes implements Probes, AutoCloseable {
  private final World world;
  private final EnvironmentPlan plan;
  private final StoreClient store;
  private final Map<NodeName, ServerProbe> servers = new LinkedHashMap<>();
  private final Map<NodeName, AgentProbe> agents = new LinkedHashMap<>();
  private final Map<NodeName, ProxyProbe> proxies = new LinkedHashMap<>();
  private final List<LeaderKeyWatch> watches = new ArrayList<>();
  private final AtomicLong storeWrites = new AtomicLong();

  public ContainerProbes(
      World world, EnvironmentPlan plan, AddressPlan addresses, StoreClient store, Login login) {
    this.world = world;
    this.plan = plan;
    this.store = store;
    for (NodeName node : plan.nodes()) {
      servers.put(node, new ServerProbe(addresses.of(node, ServicePorts.POSTGRESQL), login));
      agents.put(node, new AgentProbe(addresses.of(node, ServicePorts.REST)));
    }
    proxies.put(plan.proxy().name(), new ProxyProbe(addresses.of(plan.proxy().name())));
  }

  @Override
  public ServerView server(NodeName node, Duration limit) {
    return of(servers, node).view(limit);
  }

  @Override
  public CommitView commit(NodeName node, Duration limit) {
    return of(servers, node).commit(limit);
  }

  @Override
  public AgentView agent(NodeName node, Duration limit) {
    return of(agents, node).view(limit);
  }

  @Override
  public ProxyView proxy(NodeName proxy, Duration limit) {
    return of(proxies, proxy).view(limit);
  }

  @Override
  public Reach storeWrite(NodeName member, Duration limit) {
    String value = Long.toString(storeWrites.incrementAndGet());
    return store.member(member).write("/ordeal/probe/" + member, value, limit);
  }

  @Override
  public Optional<NodeName> storeLeader(Duration limit) {
    return store.leader(limit);
  }

  @Override
  public Mailbox<LeaderKey> watchLeaderKey() {
    Mailbox<LeaderKey> changes = world.mailbox();
    LeaderKeyWatch watch = new LeaderKeyWatch(leaderKey(), NodeName::new, changes);
    synchronized (watches) {
      watches.add(watch);
    }
    watch.start(store.members());
    return changes;
  }

  @Override
  public ClusterView cluster(Duration limit) {
    Duration share = limit.dividedBy(3);
    Optional<StoreMemberClient.Entry> key = key("leader", share);
    Optional<NodeName> leader = key.flatMap(StoreMemberClient.Entry::value).map(NodeName::new);
    Optional<List<NodeName>> synchronous =
        key("sync", share).flatMap(sync -> SyncKey.standbys(sync.value()));
    Optional<ReplicationTree> tree =
        leader
            .filter(servers::containsKey)
            .flatMap(node ->
                ReplicationTree.of(
                    node,
                    plan.nodes(),
                    each -> of(servers, each).streaming(share),
                    each -> of(servers, each).view(share)));
    return new ClusterView(
        leader,
        synchronous.orElse(List.of()),
        tree.isPresent(),
        tree.map(ReplicationTree::streaming).orElse(List.of()),
        new ClusterView.Unknown(
            key.isEmpty(),
            synchronous.isEmpty(),
            tree.map(ReplicationTree::silent).orElse(List.of())));
  }

  @Override
  public Optional<Rows> rows(NodeName node, String writer, Duration limit) {
    return of(servers, node).rows(writer, limit);
  }

  /** Empty if no member of the store answers. */
  private Optional<StoreMemberClient.Entry> key(String name, Duration limit) {
    return store.throughAny(
        limit, (member, share) -> member.get(PatroniConfiguration.prefix(plan) + name, share));
  }

  private String leaderKey() {
    return PatroniConfiguration.prefix(plan) + "leader";
  }

  private static <T> T of(Map<NodeName, T> probes, NodeName name) {
    T probe = probes.get(name);
    if (probe == null) {
      throw new IllegalArgumentException("no member '" + name + "' to be probed so");
    }
    return probe;
  }

  /** Sets the proxies' counters of sessions to zero; false when one does not answer. */
  public boolean clearProxyCounters(Duration limit) {
    return proxies.values().stream().allMatch(proxy -> proxy.clearCounters(limit));
  }

  /** Ends all watches of the leader key. */
  public void endWatches() {
    synchronized (watches) {
      watches.forEach(LeaderKeyWatch::close);
      watches.clear();
    }
  }

  @Override
  public void close() {
    endWatches();
    servers.values().forEach(ServerProbe::close);
  }
}
