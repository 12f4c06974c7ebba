package dev.ordeal.containers.compose;

import dev.ordeal.containers.addresses.Addresses;
import dev.ordeal.containers.configuration.AgentKeys;
import dev.ordeal.containers.engine.Parallel;
import dev.ordeal.containers.probes.AgentProbe;
import dev.ordeal.containers.probes.LeaderKeyWatch;
import dev.ordeal.containers.probes.ServerProbe;
import dev.ordeal.containers.probes.StoreClient;
import dev.ordeal.containers.probes.StoreMemberClient;
import dev.ordeal.containers.sessions.JdbcConnector.Login;
import dev.ordeal.environment.Probes;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.SyncKey;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import dev.ordeal.names.Role;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Probes the members of a copy by what they offer anyway: SQL, and where there are any, the agents'
 * REST API, the store and the proxy's page of statistics. Where the store cannot be read, since it
 * wants a login or is of another kind, the leader is the node whose agent says so; without an agent
 * that can be asked, the primary on the highest timeline.
 */
final class CopyProbes implements Probes, AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /** The status of {@code /primary} at the leader. */
  private static final int LEADS = 200;

  private static final Duration POLL_LIMIT = Duration.ofMillis(300);

  private final World world;
  private final List<NodeName> nodes;
  private final StoreClient store;
  private final Optional<AgentKeys> keys;
  private final AgentNames names;
  private final Map<NodeName, ServerProbe> servers = new LinkedHashMap<>();
  private final Map<NodeName, AgentProbe> agents = new LinkedHashMap<>();
  private final Optional<StatisticsPage> statistics;
  private final LandingProbe landing;
  private final List<AutoCloseable> watches = new ArrayList<>();
  private final AtomicLong storeWrites = new AtomicLong();

  /** Whether the store has ever answered: then its silence is an outage. */
  private volatile boolean storeIsReadable;

  /**
   * @param keys empty if the store cannot be read
   * @param login sees the servers' statistics, and can write to the workload's tables
   */
  CopyProbes(
      World world,
      EnvironmentPlan plan,
      Addresses addresses,
      StoreClient store,
      Optional<AgentKeys> keys,
      AgentNames names,
      Login login) {
    this.world = world;
    this.nodes = plan.nodes();
    this.store = store;
    this.keys = keys;
    this.names = names;
    for (NodeName node : nodes) {
      servers.put(node, new ServerProbe(addresses.of(node, ServicePorts.POSTGRESQL), login));
      if (ServicePorts.isServed(plan, node, ServicePorts.REST)) {
        agents.put(node, new AgentProbe(addresses.of(node, ServicePorts.REST)));
      }
    }
    NodeName proxy = plan.proxy().name();
    this.landing = new LandingProbe(world, addresses, plan, login);
    this.statistics =
        ServicePorts.isServed(plan, proxy, ServicePorts.PROXY_STATISTICS)
            ? Optional.of(
                new StatisticsPage(
                    addresses.of(proxy, ServicePorts.PROXY_STATISTICS),
                    names::node,
                    plan.takesReads() ? Set.of("primary", "replicas") : Set.of("primary")))
            : Optional.empty();
  }

  @Override
  public ServerView server(NodeName node, Duration limit) {
    return of(node).view(limit);
  }

  @Override
  public CommitView commit(NodeName node, Duration limit) {
    return of(node).commit(limit);
  }

  @Override
  public AgentView agent(NodeName node, Duration limit) {
    AgentProbe agent = agents.get(node);
    return agent == null
        ? new AgentView(
            Reach.FAILED,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty())
        : agent.view(limit);
  }

  @Override
  public ProxyView proxy(NodeName proxy, Duration limit) {
    return statistics.map(page -> page.view(limit)).orElseGet(() -> landing.view(limit));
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
    AutoCloseable watch =
        keys.filter(_ -> storeIsReadable)
            .<AutoCloseable>map(all -> watchStore(all, changes))
            .orElseGet(() -> poll(changes));
    synchronized (watches) {
      watches.add(watch);
    }
    return changes;
  }

  private LeaderKeyWatch watchStore(AgentKeys all, Mailbox<LeaderKey> changes) {
    LeaderKeyWatch watch = new LeaderKeyWatch(all.leader(), this::nodeOfAgent, changes);
    watch.start(store.members());
    return watch;
  }

  private AutoCloseable poll(Mailbox<LeaderKey> changes) {
    var group = world.group("leader by role");
    group.spawn(
        "poll",
        () -> {
          var leader = new PolledLeader();
          while (true) {
            Optional<NodeName> now = leaderWithoutStore(POLL_LIMIT);
            if (now.isEmpty()) {
              // One late answer is no missing leader.
              now = leaderWithoutStore(POLL_LIMIT);
            }
            leader.seen(now).forEach(changes::put);
            world.sleep(POLL_INTERVAL);
          }
        });
    return group::kill;
  }

  /** An agent whose name no node has yet is one that has just started; its name may be a node's. */
  private NodeName nodeOfAgent(String agent) {
    return names
        .node(agent)
        .orElseGet(() -> new NodeName(NodeName.isValid(agent) ? agent : "unknown"));
  }

  @Override
  public ClusterView cluster(Duration limit) {
    Duration share = limit.dividedBy(3);
    Map<NodeName, ServerView> views = views(share);
    Optional<StoreMemberClient.Entry> key = keys.flatMap(all -> read(all.leader(), share));
    Optional<NodeName> inStore = key.flatMap(StoreMemberClient.Entry::value).flatMap(names::node);
    Optional<NodeName> leader = storeIsReadable ? inStore : leaderWithoutStore(share);
    Optional<ServerView> primary = leader.map(views::get);
    List<NodeName> streaming =
        nodes.stream()
            .filter(node -> !Optional.of(node).equals(leader))
            .filter(node -> follows(views.get(node), primary))
            .toList();
    leader.ifPresent(node -> statistics.ifPresent(page -> page.learn(node, nodes, share)));
    Optional<List<NodeName>> synchronous = synchronous(share);
    List<NodeName> silent =
        nodes.stream()
            .filter(node -> !Optional.of(node).equals(leader))
            .filter(node -> Objects.requireNonNull(views.get(node)).reach() == Reach.SILENT)
            .toList();
    return new ClusterView(
        leader,
        synchronous.orElse(List.of()),
        primary.filter(view -> view.reach() == Reach.ANSWERED).isPresent(),
        streaming,
        new ClusterView.Unknown(
            storeIsReadable && key.isEmpty(), storeIsReadable && synchronous.isEmpty(), silent));
  }

  private static boolean follows(@Nullable ServerView view, Optional<ServerView> primary) {
    return view != null
        && view.streaming()
        && primary.filter(leader -> leader.timeline().equals(view.timeline())).isPresent();
  }

  private Optional<List<NodeName>> synchronous(Duration limit) {
    return keys.flatMap(all -> read(all.prefix() + "sync", limit))
        .flatMap(sync -> SyncKey.standbys(sync.value()));
  }

  private Optional<StoreMemberClient.Entry> read(String key, Duration limit) {
    Optional<StoreMemberClient.Entry> entry =
        store.throughAny(limit, (member, share) -> member.get(key, share));
    storeIsReadable |= entry.isPresent();
    return entry;
  }

  private Map<NodeName, ServerView> views(Duration limit) {
    Map<NodeName, ServerView> views = new ConcurrentHashMap<>();
    Parallel.forEach(nodes, node -> views.put(node, server(node, limit)));
    return views;
  }

  private Optional<NodeName> leaderWithoutStore(Duration limit) {
    if (!agents.isEmpty()) {
      Set<NodeName> leading = ConcurrentHashMap.newKeySet();
      Parallel.forEach(
          nodes,
          node -> {
            if (agent(node, limit).primaryStatus().equals(Optional.of(LEADS))) {
              leading.add(node);
            }
          });
      return nodes.stream().filter(leading::contains).findFirst();
    }
    return views(limit).entrySet().stream()
        .filter(entry -> entry.getValue().role().equals(Optional.of(Role.PRIMARY)))
        .max(Comparator.comparing(entry -> entry.getValue().timeline().orElse(0)))
        .map(Map.Entry::getKey);
  }

  @Override
  public Optional<Rows> rows(NodeName node, String writer, Duration limit) {
    return of(node).rows(writer, limit);
  }

  private ServerProbe of(NodeName node) {
    ServerProbe server = servers.get(node);
    if (server == null) {
      throw new IllegalArgumentException("no node '" + node + "'");
    }
    return server;
  }

  /** Ends all watches of the leader key. */
  void endWatches() {
    synchronized (watches) {
      for (AutoCloseable watch : watches) {
        try {
          watch.close();
        } catch (Exception e) {
          throw new IllegalStateException(e);
        }
      }
      watches.clear();
    }
  }

  @Override
  public void close() {
    endWatches();
    servers.values().forEach(ServerProbe::close);
  }
}
