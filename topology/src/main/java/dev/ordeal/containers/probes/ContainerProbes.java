package dev.ordeal.containers.probes;

import dev.ordeal.containers.addresses.Addresses;
import dev.ordeal.containers.configuration.AgentKeys;
import dev.ordeal.containers.engine.Parallel;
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
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * Probes the members at their containers' own addresses, not through links. Works only where this
 * machine reaches them: on Linux, not with an engine in a virtual machine.
 *
 * <p>The store of a Compose project may be unreadable, because it requires a login or is of an
 * unsupported kind. Until it has answered once, the leader is the {@link ReportedLeader}.
 */
public final class ContainerProbes implements Probes, AutoCloseable {
  private final World world;
  private final EnvironmentPlan plan;
  private final StoreProbes store;
  private final Optional<AgentKeys> keys;
  private final AgentNames names;
  private final ReportedLeader reportedLeader;
  private final Map<NodeName, ServerProbe> servers = new LinkedHashMap<>();
  private final Map<NodeName, AgentProbe> agents = new LinkedHashMap<>();
  private final Map<NodeName, ProxyProbe> proxies = new LinkedHashMap<>();
  private final List<Runnable> watchEnds = new ArrayList<>();
  private final AtomicLong storeWrites = new AtomicLong();

  /** If true, no answer from the store is an outage. */
  private volatile boolean storeIsReadable;

  /**
   * @param keys empty if the agents' keys in the store are unknown
   * @param login can read the servers' statistics and write to the workload's tables
   */
  public ContainerProbes(
      World world,
      EnvironmentPlan plan,
      Addresses addresses,
      StoreProbes store,
      Optional<AgentKeys> keys,
      AgentNames names,
      Login login) {
    this.world = world;
    this.plan = plan;
    this.store = store;
    this.keys = keys;
    this.names = names;
    this.reportedLeader = new ReportedLeader(world, plan, this);
    this.storeIsReadable = plan.compose().isEmpty();
    for (NodeName node : plan.nodes()) {
      servers.put(node, new ServerProbe(addresses.of(node, ServicePorts.POSTGRESQL), login));
      HttpService.of(plan, addresses, node, ServicePorts.REST)
          .ifPresent(api -> agents.put(node, new AgentProbe(api)));
    }
    for (NodeName proxy : plan.proxyNames()) {
      proxies.put(proxy, ProxyProbe.of(world, plan, addresses, proxy, names, login));
    }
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
    AgentProbe agent = agents.get(node);
    return agent == null ? AgentProbe.unanswered(Reach.FAILED) : agent.view(limit);
  }

  @Override
  public ProxyView proxy(NodeName proxy, Duration limit) {
    return of(proxies, proxy).view(limit);
  }

  @Override
  public Reach storeWrite(NodeName member, Duration limit) {
    String value = Long.toString(storeWrites.incrementAndGet());
    return store.putThrough(member, "/ordeal/probe/" + member, value, limit);
  }

  @Override
  public Optional<NodeName> storeLeader(Duration limit) {
    return store.leader(limit);
  }

  @Override
  public synchronized Mailbox<LeaderKey> watchLeaderKey() {
    Mailbox<LeaderKey> changes = world.mailbox();
    watchEnds.add(
        storeIsReadable
            ? store.watch(
                keys.orElseThrow().leader(),
                key ->
                    changes.put(new LeaderKey(key.value().map(names::nodeOrName), key.revision())))
            : reportedLeader.watch(changes));
    return changes;
  }

  @Override
  public ClusterView cluster(Duration limit) {
    Duration share = limit.dividedBy(3);
    Optional<StoreProbes.Entry> key = read("leader", share);
    Optional<NodeName> leader =
        storeIsReadable
            ? key.flatMap(StoreProbes.Entry::value).map(names::nodeOrName)
            : reportedLeader.find(share);
    Optional<List<NodeName>> synchronous =
        read("sync", share).flatMap(sync -> SyncKey.standbys(sync.value()));
    Optional<ReplicationTree> tree =
        leader.filter(servers::containsKey).flatMap(node -> replication(node, share));
    leader.ifPresent(node -> proxies.values().forEach(proxy -> proxy.learn(node, share)));
    return new ClusterView(
        leader,
        synchronous.orElse(List.of()).stream().map(name -> names.nodeOrName(name.value())).toList(),
        tree.isPresent(),
        tree.map(ReplicationTree::streaming).orElse(List.of()),
        new ClusterView.Unknown(
            storeIsReadable && key.isEmpty(),
            storeIsReadable && synchronous.isEmpty(),
            tree.map(ReplicationTree::silent).orElse(List.of())));
  }

  /** One of the agents' keys; empty if it cannot be read. */
  private Optional<StoreProbes.Entry> read(String name, Duration limit) {
    Optional<StoreProbes.Entry> entry = keys.flatMap(all -> store.get(all.prefix() + name, limit));
    if (entry.isPresent()) {
      storeIsReadable = true;
    }
    return entry;
  }

  private Optional<ReplicationTree> replication(NodeName leader, Duration limit) {
    List<NodeName> nodes = plan.nodes();
    if (plan.compose().isEmpty()) {
      return ReplicationTree.of(
          leader, nodes, node -> of(servers, node).streaming(limit), node -> server(node, limit));
    }
    // The standbys of a Compose project may use any application_name, so only their own reports
    // count.
    List<String> all = nodes.stream().map(NodeName::value).toList();
    return ReplicationTree.of(
        leader, nodes, _ -> Optional.of(all), inParallel(nodes, node -> server(node, limit)));
  }

  /** Probes all nodes at once, and returns the results. */
  static <T> Function<NodeName, T> inParallel(List<NodeName> nodes, Function<NodeName, T> probe) {
    Map<NodeName, T> results = new ConcurrentHashMap<>();
    Parallel.forEach(nodes, node -> results.put(node, probe.apply(node)));
    return node -> of(results, node);
  }

  @Override
  public Optional<Rows> rows(NodeName node, String writer, Duration limit) {
    return of(servers, node).rows(writer, limit);
  }

  private static <T> T of(Map<NodeName, T> byMember, NodeName name) {
    T found = byMember.get(name);
    if (found == null) {
      throw new IllegalArgumentException("no such probe for member '" + name + "'");
    }
    return found;
  }

  /** Ends all watches of the leader key. */
  public synchronized void endWatches() {
    watchEnds.forEach(Runnable::run);
    watchEnds.clear();
  }

  @Override
  public void close() {
    endWatches();
    servers.values().forEach(ServerProbe::close);
  }
}
