package dev.ordeal.live.probes;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.SyncKey;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.environment.steady.ReplicationTree;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.LeaderSource;
import dev.ordeal.evidence.Reach;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.live.machine.Parallel;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.network.HttpService;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.World;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Probes the members at their containers' own addresses, not through links. Works only where this
 * machine reaches them: on Linux, not with an engine in a virtual machine.
 *
 * <p>The store, the REST API and the statistics of a Compose project may be unreadable; see {@link
 * LeaderFinder} and {@link AnsweringTargets}.
 */
public final class LiveProbes implements Probes, AutoCloseable {
  /** For a first request, which has to load classes and open connections on a busy machine. */
  private static final Duration FIRST_LIMIT = Duration.ofSeconds(3);

  /** Under load even a healthy standby is behind the position that its leader has just shown. */
  private static final Duration REPLAY_TIME = Duration.ofMillis(200);

  private final World world;
  private final EnvironmentPlan plan;
  private final StoreProbes store;
  private final Optional<AgentKeys> keys;
  private final AgentNames names;
  private final Addresses addresses;
  private final Login login;
  private final LeaderFinder leaders;
  private final AnsweringTargets sight;
  private final Function<NodeName, Optional<Boolean>> holdsAddress;
  private final Map<NodeName, ServerProbe> servers = new ConcurrentHashMap<>();
  private final Map<NodeName, AgentProbe> agents = new ConcurrentHashMap<>();
  private final Map<NodeName, ProxyProbe> proxies = new LinkedHashMap<>();
  private final List<Runnable> watchEnds = new ArrayList<>();
  private final AtomicLong storeWrites = new AtomicLong();

  /**
   * @param keys empty if the agents' keys in the store are unknown
   * @param login can read the servers' statistics and write to the workload's tables
   * @param discovered the probes of the proxies of a copy
   */
  public LiveProbes(
      World world,
      EnvironmentPlan plan,
      Addresses addresses,
      StoreProbes store,
      Optional<AgentKeys> keys,
      AgentNames names,
      Login login,
      Map<NodeName, ProxyProbe> discovered,
      Function<NodeName, Optional<Boolean>> holdsAddress) {
    this.holdsAddress = holdsAddress;
    this.world = world;
    this.plan = plan;
    this.store = store;
    this.keys = keys;
    this.names = names;
    this.addresses = addresses;
    this.leaders = new LeaderFinder(world, plan, this, store, keys, names);
    this.sight = new AnsweringTargets(plan);
    this.login = login;
    plan.nodes().forEach(this::locate);
    for (NodeName proxy : plan.proxyNames()) {
      proxies.put(proxy, discovered.getOrDefault(proxy, ProxyProbe.NONE));
    }
  }

  /** Probes a node at its current address from now on. */
  public void locate(NodeName node) {
    Optional.ofNullable(
            servers.put(node, new ServerProbe(addresses.of(node, ServicePorts.POSTGRESQL), login)))
        .ifPresent(ServerProbe::close);
    HttpService.of(plan, addresses, node, ServicePorts.REST)
        .ifPresent(api -> agents.put(node, new AgentProbe(api, FIRST_LIMIT)));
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
    return agent(node, agent -> agent.view(limit));
  }

  private AgentView agent(NodeName node, Function<AgentProbe, AgentView> request) {
    AgentProbe agent = agents.get(node);
    AgentView view = agent == null ? AgentProbe.unanswered(Reach.FAILED) : request.apply(agent);
    if (view.reach() == Reach.ANSWERED) {
      sight.answered(Sensor.AGENT, node);
    }
    return view;
  }

  /** See {@link AgentProbe#recentView}. */
  AgentView recentAgent(NodeName node, Duration limit) {
    return agent(node, agent -> agent.recentView(limit));
  }

  @Override
  public ProxyView proxy(NodeName proxy, Duration limit) {
    ProxyView view = of(proxies, proxy).view(limit);
    if (view.lines().stream()
        .anyMatch(line -> List.of(Event.PRIMARY, Event.REPLICAS).contains(line.backend()))) {
      sight.answered(Sensor.PROXY, proxy);
    }
    return view;
  }

  @Override
  public Optional<Boolean> holdsAddress(NodeName member) {
    return holdsAddress.apply(member);
  }

  /** Records the counters of every proxy that reports any. */
  public void recordProxyCounters(Recorder recorder) {
    proxies.forEach((proxy, probe) -> {
      try {
        probe
            .counters(FIRST_LIMIT)
            .forEach((section, counters) ->
                recorder.record(
                    new Event.ProxyTotals(recorder.nowNs(), proxy.value(), section, counters)));
      } catch (IOException e) {
        recorder.record(
            new Event.Note(
                recorder.nowNs(),
                "could not read the statistics of " + proxy + ": " + e.getMessage()));
      }
    });
  }

  @Override
  public Reach storeWrite(NodeName member, Duration limit) {
    String value = Long.toString(storeWrites.incrementAndGet());
    Reach reach = store.putThrough(member, "/ordeal/probe/" + member, value, limit);
    if (reach == Reach.ANSWERED) {
      sight.answered(Sensor.STORE, member);
    }
    return reach;
  }

  /**
   * Tries the sensors that have not seen their targets yet, and fixes the source of the leader. The
   * cluster must be healthy.
   */
  public void chooseSensors() {
    List<Runnable> attempts = new ArrayList<>(List.of(() -> leaders.fixSource(FIRST_LIMIT)));
    unseen(Sensor.AGENT, plan.nodes())
        .forEach(node -> attempts.add(() -> agent(node, FIRST_LIMIT)));
    unseen(Sensor.STORE, plan.store().members())
        .forEach(member -> attempts.add(() -> storeWrite(member, FIRST_LIMIT)));
    Parallel.forEach(attempts, Runnable::run);
  }

  private Stream<NodeName> unseen(Sensor sensor, List<NodeName> targets) {
    return targets.stream().filter(target -> !canSee(sensor, target));
  }

  @Override
  public boolean canSee(Sensor sensor, NodeName target) {
    return sight.canSee(sensor, target);
  }

  @Override
  public LeaderSource leaderSource() {
    return leaders.source();
  }

  /** What the sensors cannot see, and what is therefore unknown. */
  public List<String> notes() {
    return sight.notes(leaders.source());
  }

  @Override
  public Optional<NodeName> storeLeader(Duration limit) {
    return store.leader(limit);
  }

  @Override
  public synchronized Mailbox<LeaderKey> watchLeaderKey() {
    Mailbox<LeaderKey> changes = world.mailbox();
    watchEnds.add(leaders.watch(changes));
    return changes;
  }

  @Override
  public ClusterView cluster(Duration limit) {
    Duration share = limit.dividedBy(3);
    ReportedLeader.Result found = leaders.find(share);
    Optional<NodeName> leader = found.leader();
    Optional<List<NodeName>> synchronous = synchronousStandbys(leader, share);
    Optional<ReplicationTree> tree =
        leader.filter(servers::containsKey).flatMap(node -> replication(node, share));
    return new ClusterView(
        leader,
        synchronous.orElse(List.of()),
        tree.isPresent(),
        tree.map(ReplicationTree::streaming).orElse(List.of()),
        new ClusterView.Unknown(
            !found.known(),
            synchronous.isEmpty(),
            tree.map(ReplicationTree::silent).orElse(found.silent())));
  }

  /**
   * Those in the store, which the agents may promote; otherwise those of the leader's server. A
   * copy may also set {@code synchronous_standby_names} itself.
   */
  private Optional<List<NodeName>> synchronousStandbys(Optional<NodeName> leader, Duration limit) {
    if (leaders.source() == LeaderSource.STORE) {
      Optional<StoreProbes.Entry> key =
          keys.flatMap(all -> store.get(all.prefix() + "sync", limit));
      if (plan.offers(Capability.MANAGED_SETTINGS)
          || key.filter(sync -> sync.value().isEmpty()).isEmpty()) {
        return key.flatMap(sync -> SyncKey.standbys(sync.value()))
            .map(all -> all.stream().map(name -> names.nodeOrName(name.value())).toList());
      }
    }
    return leader
        .map(servers::get)
        .flatMap(server -> server.synchronousStandbys(limit))
        .map(all -> all.stream().map(this::nodeOf).flatMap(Optional::stream).toList());
  }

  /** Links keep the source address of a connection, unless it passes a proxy. */
  private Optional<NodeName> nodeOf(ServerProbe.Standby standby) {
    return standby
        .address()
        .flatMap(addresses::memberAt)
        .map(NodeName::new)
        .filter(servers::containsKey)
        .or(() -> names.node(ReplicationTree.nodeName(standby.applicationName())));
  }

  private Optional<ReplicationTree> replication(NodeName leader, Duration limit) {
    List<NodeName> nodes = plan.nodes();
    if (plan.offers(Capability.KNOWN_NAMES)) {
      return ReplicationTree.of(
          leader, nodes, node -> of(servers, node).streaming(limit), node -> server(node, limit));
    }
    // The standbys of a Compose project may use any application_name, so only their own reports
    // count.
    List<String> all = nodes.stream().map(NodeName::value).toList();
    Function<NodeName, ServerView> first = inParallel(nodes, node -> server(node, limit));
    Function<NodeName, ServerView> views =
        node -> {
          if (!ReplicationTree.isUnconfirmed(first.apply(node), first.apply(leader))) {
            return first.apply(node);
          }
          world.sleep(REPLAY_TIME);
          return server(node, limit);
        };
    return ReplicationTree.of(leader, nodes, _ -> Optional.of(all), views);
  }

  /** Probes all nodes at once, and returns the results. */
  static <T> Function<NodeName, T> inParallel(List<NodeName> nodes, Function<NodeName, T> probe) {
    Map<NodeName, T> results = new ConcurrentHashMap<>();
    Parallel.forEach(nodes, node -> results.put(node, probe.apply(node)));
    return node -> of(results, node);
  }

  @Override
  public void disconnect(NodeName member) {
    Optional.ofNullable(servers.get(member)).ifPresent(ServerProbe::disconnect);
  }

  @Override
  public Optional<Rows> rows(NodeName node, String writer, Duration limit) {
    return of(servers, node).rows(writer, limit);
  }

  @Override
  public boolean switchWal(NodeName primary, Duration limit) {
    return of(servers, primary).switchWal(limit);
  }

  @Override
  public Optional<List<String>> logicalSlots(NodeName node, Duration limit) {
    return of(servers, node).logicalSlots(limit);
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
    leaders.reset();
  }

  @Override
  public void close() {
    endWatches();
    servers.values().forEach(ServerProbe::close);
  }
}
