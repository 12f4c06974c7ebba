package dev.ordeal.simulation;

import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.rest.RestRequest;
import dev.ordeal.agent.rest.RestResponse;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.SyncKey;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.environment.running.RowSummary;
import dev.ordeal.environment.steady.ReplicationTree;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Reach;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.NodeName;
import dev.ordeal.names.Role;
import dev.ordeal.simulation.agent.RestCall;
import dev.ordeal.simulation.agent.SimulatedAgent;
import dev.ordeal.simulation.network.HostPresence;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.postgres.Query;
import dev.ordeal.simulation.postgres.QueryResult;
import dev.ordeal.simulation.proxy.SimulatedProxy;
import dev.ordeal.simulation.store.StoreInspection;
import dev.ordeal.world.Mailbox;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Probes the simulated components directly, without links. Reads return immediately, since a wait
 * would cost a scheduler step; writes use a session.
 */
final class SimulatedProbes implements Probes {
  private static final CommitView READ_ONLY =
      new CommitView(CommitResult.READ_ONLY, Optional.empty());

  /** Has no body: only the body of the {@link #REPLICA} response is read. */
  private static final RestRequest PRIMARY =
      RestRequest.local("OPTIONS", "/primary", Optional.empty());

  private static final RestRequest REPLICA = RestRequest.local("GET", "/replica", Optional.empty());

  private final Supplier<SimulatedCluster> running;
  private final Map<NodeName, DirectSession> commits = new HashMap<>();
  private @Nullable SimulatedCluster previous;
  private long storeWrites;

  SimulatedProbes(Supplier<SimulatedCluster> running) {
    this.running = running;
  }

  /** The current cluster; drops the sessions to a cluster that was replaced. */
  private SimulatedCluster cluster() {
    SimulatedCluster now = running.get();
    if (now != previous) {
      previous = now;
      commits.clear();
    }
    return now;
  }

  private static Reach reach(SimulatedCluster cluster, HostPresence presence, Duration limit) {
    if (presence == HostPresence.SILENT) {
      cluster.world().sleep(limit);
    }
    return switch (presence) {
      case LISTENING -> Reach.ANSWERED;
      case SILENT -> Reach.SILENT;
      case CLOSED -> Reach.REFUSED;
    };
  }

  /** Queries the server without a delay; empty where it does not accept connections. */
  private static <T> Optional<T> query(
      SimulatedCluster cluster, NodeName node, Query query, Class<T> type) {
    return cluster.node(node).server().queryNow(query).filter(type::isInstance).map(type::cast);
  }

  @Override
  public ServerView server(NodeName node, Duration limit) {
    SimulatedCluster cluster = cluster();
    Reach reach = reach(cluster, cluster.node(node).presence(ServicePorts.POSTGRESQL), limit);
    if (reach == Reach.ANSWERED) {
      Optional<QueryResult.View> view =
          query(cluster, node, new Query.View(), QueryResult.View.class);
      if (view.isPresent()) {
        return new ServerView(
            reach,
            Optional.of(view.get().recovery() ? Role.REPLICA : Role.PRIMARY),
            Optional.of(view.get().timeline()),
            Optional.of(new Lsn(view.get().lsn())),
            view.get().streaming());
      }
      reach = Reach.FAILED;
    }
    return new ServerView(reach, Optional.empty(), Optional.empty(), Optional.empty(), false);
  }

  @Override
  public CommitView commit(NodeName node, Duration limit) {
    SimulatedCluster cluster = cluster();
    if (isOpenAtReplica(cluster, node)) {
      return READ_ONLY;
    }
    DirectSession.Reply reply = session(cluster, node).ask(new Query.Probe(), limit);
    if (reply.result().isEmpty()) {
      return new CommitView(
          switch (reply.reach()) {
            case REFUSED -> CommitResult.REFUSED;
            case SILENT -> CommitResult.SILENT;
            case ANSWERED, FAILED -> CommitResult.FAILED;
          },
          Optional.empty());
    }
    return switch (reply.result().get()) {
      case QueryResult.Done done ->
          new CommitView(CommitResult.COMMITTED, Optional.of(done.timeline()));
      case QueryResult.InRecovery() -> READ_ONLY;
      case QueryResult.Failed(String state, String message) ->
          state.equals("25006") ? READ_ONLY : new CommitView(CommitResult.FAILED, Optional.empty());
      // The session ended: the outcome of the write is unknown.
      default -> new CommitView(CommitResult.SILENT, Optional.empty());
    };
  }

  private DirectSession session(SimulatedCluster cluster, NodeName node) {
    return commits.computeIfAbsent(node, each -> new DirectSession(cluster, each));
  }

  private boolean isOpenAtReplica(SimulatedCluster cluster, NodeName node) {
    return session(cluster, node).isOpen() && cluster.node(node).server().isReplica();
  }

  @Override
  public boolean answerAtOnce(Sensor sensor, NodeName target) {
    SimulatedCluster cluster = cluster();
    return switch (sensor) {
      case SERVER -> cluster.node(target).presence(ServicePorts.POSTGRESQL) != HostPresence.SILENT;
      case COMMIT -> isOpenAtReplica(cluster, target);
      case PROXY -> runtimeSocket(cluster, target) != HostPresence.SILENT;
      default -> false;
    };
  }

  private static HostPresence runtimeSocket(SimulatedCluster cluster, NodeName proxy) {
    return cluster.network().host(proxy.value()).presence(SimulatedProxy.runtimePort());
  }

  @Override
  public AgentView agent(NodeName node, Duration limit) {
    SimulatedCluster cluster = cluster();
    HostPresence presence = cluster.node(node).presence(ServicePorts.REST);
    if (presence != HostPresence.LISTENING) {
      return unanswered(reach(cluster, presence, limit));
    }
    Mailbox<Optional<RestResponse>> answers = cluster.world().mailbox();
    RestResponse[] found = new RestResponse[2];
    List<RestCall> calls =
        List.of(
            call(cluster, node, PRIMARY, found, 0, answers),
            call(cluster, node, REPLICA, found, 1, answers));
    Optional<Optional<RestResponse>> end = answers.take(limit);
    if (end.isPresent() && end.get().isPresent()) {
      return answered(found[0].code(), found[1]);
    }
    calls.forEach(RestCall::giveUp);
    return unanswered(end.isEmpty() ? Reach.SILENT : Reach.REFUSED);
  }

  private static RestCall call(
      SimulatedCluster cluster,
      NodeName node,
      RestRequest request,
      RestResponse[] found,
      int place,
      Mailbox<Optional<RestResponse>> answers) {
    return new RestCall(
        cluster.network(),
        cluster.judge(),
        new Link(Network.JUDGE, node.value(), ServicePorts.REST),
        request,
        answer -> {
          found[place] = answer;
          if (found[1 - place] != null) {
            answers.put(Optional.of(answer));
          }
        },
        () -> answers.put(Optional.empty()));
  }

  /** Reads the response body before its serialization to JSON. */
  private static AgentView answered(int primary, RestResponse replica) {
    if (!(replica.content().orElse(null) instanceof RestResponse.Value(Map<?, ?> status))) {
      return unanswered(Reach.FAILED);
    }
    return new AgentView(
        Reach.ANSWERED,
        Optional.of(primary),
        Optional.of(replica.code()),
        field(status, "state", String.class),
        field(status, "role", String.class),
        field(status, "timeline", Integer.class),
        status.get("fast_failover") instanceof Map<?, ?> feature
            ? FastFailoverView.of(
                field(feature, "available", Boolean.class).orElse(false),
                field(feature, "reason", String.class),
                field(feature, "timeout", Double.class))
            : Optional.empty(),
        field(status, "failsafe_mode_is_active", Boolean.class).orElse(false));
  }

  private static <T> Optional<T> field(Map<?, ?> status, String name, Class<T> type) {
    return Optional.ofNullable(status.get(name)).filter(type::isInstance).map(type::cast);
  }

  private static AgentView unanswered(Reach reach) {
    return new AgentView(reach, Optional.empty(), Optional.empty());
  }

  @Override
  public ProxyView proxy(NodeName proxy, Duration limit) {
    SimulatedCluster cluster = cluster();
    Reach reach = reach(cluster, runtimeSocket(cluster, proxy), limit);
    return new ProxyView(reach, reach == Reach.ANSWERED ? cluster.proxy(proxy).lines() : List.of());
  }

  private static StoreInspection store(SimulatedCluster cluster) {
    return cluster.store().inspect(cluster.judge());
  }

  @Override
  public Reach storeWrite(NodeName member, Duration limit) {
    return store(cluster())
        .write(member, "/ordeal/probe/" + member, Long.toString(++storeWrites), limit);
  }

  @Override
  public Optional<NodeName> storeLeader(Duration limit) {
    return store(cluster()).leader(limit);
  }

  @Override
  public Mailbox<LeaderKey> watchLeaderKey() {
    SimulatedCluster cluster = cluster();
    return store(cluster).watch(SimulatedAgent.leaderKey(cluster.plan()));
  }

  @Override
  public ClusterView cluster(Duration limit) {
    SimulatedCluster cluster = cluster();
    Duration part = limit.dividedBy(3);
    StoreInspection store = store(cluster);
    Optional<StoreInspection.Entry> key =
        store.read(SimulatedAgent.leaderKey(cluster.plan()), part);
    Optional<NodeName> leader = key.flatMap(StoreInspection.Entry::value).map(NodeName::new);
    Optional<List<NodeName>> synchronous =
        store
            .read(SimulatedAgent.prefix(cluster.plan()) + "sync", part)
            .flatMap(sync -> SyncKey.standbys(sync.value()));
    Optional<ReplicationTree> tree =
        leader.flatMap(node ->
            ReplicationTree.of(
                node,
                cluster.plan().nodes(),
                each -> senders(cluster, each, part),
                each -> server(each, part)));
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

  private static Optional<List<String>> senders(
      SimulatedCluster cluster, NodeName node, Duration limit) {
    HostPresence presence = cluster.node(node).presence(ServicePorts.POSTGRESQL);
    if (reach(cluster, presence, limit) != Reach.ANSWERED) {
      return Optional.empty();
    }
    return query(cluster, node, new Query.Streaming(), QueryResult.Names.class)
        .map(QueryResult.Names::names);
  }

  @Override
  public Optional<Rows> rows(NodeName node, String writer, Duration limit) {
    SimulatedCluster cluster = cluster();
    HostPresence presence = cluster.node(node).presence(ServicePorts.POSTGRESQL);
    if (reach(cluster, presence, limit) != Reach.ANSWERED) {
      return Optional.empty();
    }
    return query(cluster, node, new Query.Rows(writer), QueryResult.Numbers.class)
        .map(numbers -> RowSummary.of(numbers.numbers()));
  }

  /** The simulation has no logical slots. */
  @Override
  public Optional<List<String>> logicalSlots(NodeName node, Duration limit) {
    return Optional.of(List.of());
  }

  @Override
  public boolean switchWal(NodeName primary, Duration limit) {
    return running.get().node(primary).server().switchWal();
  }
}
