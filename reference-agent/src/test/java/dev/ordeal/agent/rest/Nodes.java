package dev.ordeal.agent.rest;

import dev.ordeal.agent.cycle.MemberIdentity;
import dev.ordeal.agent.cycle.NodeSnapshot;
import dev.ordeal.agent.cycle.ServerStatus;
import dev.ordeal.agent.policy.model.ClusterStatus;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.ManualFailover;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.SynchronousMode;
import dev.ordeal.agent.policy.model.Tags;
import dev.ordeal.agent.policy.model.TimelineClaim;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.Role;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** Test nodes: a leader {@code node1} and replicas {@code node2}, {@code node3}. */
final class Nodes {
  static final MemberIdentity NODE1 =
      new MemberIdentity("demo", "node1", MemberIdentity.CONTRACT_VERSION);
  static final Moment NOW = new Moment(1_000_000_000_000L);
  static final Instant WALL = Instant.parse("2026-11-25T02:00:00Z");
  static final Lsn LEADER_AT = new Lsn(67_126_024);

  private Nodes() {}

  /** Builds a node; whatever is not set is as on a healthy node. */
  static final class Node {
    DynamicSettings settings = DynamicSettings.DEFAULTS;
    Tags tags = Tags.NONE;
    Optional<StoreView> store = Optional.of(cluster());
    boolean storeReachable = true;
    Moment storeReadAt = NOW;
    ServerState state = ServerState.RUNNING;
    Optional<Role> serverRole = Optional.of(Role.REPLICA);
    MemberRole role = MemberRole.REPLICA;
    Optional<Moment> leadsUntil = Optional.empty();
    int timeline = 3;
    boolean streaming = true;
    boolean diverged;
    boolean failsafeActive;
    boolean watchdogFailed;
    boolean diskFull;
    Optional<String> withoutFastFailover = Optional.empty();
    SortedSet<String> lostSlots = new TreeSet<>();
    Moment cycleEnded = NOW;
    Map<String, Map<String, String>> pendingRestart = new TreeMap<>();
    Optional<Job> job = Optional.empty();
    Optional<NodeSnapshot.ScheduledRestart> scheduledRestart = Optional.empty();

    NodeSnapshot snapshot() {
      return new NodeSnapshot(
          settings,
          tags,
          store,
          new NodeSnapshot.StoreRead(storeReachable, WALL.minusSeconds(1), storeReadAt),
          new Server(
              state,
              serverRole,
              new Server.Data(
                  Server.DataDirectory.VALID,
                  Optional.of("7440000000000000001"),
                  false,
                  true,
                  diskFull),
              new Server.Wal(
                  Optional.of(timeline),
                  Optional.of(LEADER_AT),
                  Optional.of(LEADER_AT),
                  Optional.of(LEADER_AT)),
              new Server.Replication(Optional.empty(), streaming, List.of(), "")),
          diverged,
          role,
          new NodeSnapshot.Leadership(
              leadsUntil, failsafeActive, watchdogFailed, withoutFastFailover, lostSlots),
          job,
          new NodeSnapshot.Restarts(pendingRestart, scheduledRestart),
          new NodeSnapshot.LastCycle(cycleEnded, "follow", "following a leader"));
    }

    Node with(java.util.function.Consumer<Node> change) {
      change.accept(this);
      return this;
    }
  }

  static Node leader() {
    return new Node()
        .with(node -> {
          node.serverRole = Optional.of(Role.PRIMARY);
          node.role = MemberRole.PRIMARY;
          node.leadsUntil = Optional.of(NOW.plus(Duration.ofSeconds(20)));
        });
  }

  static Node replica() {
    return new Node();
  }

  static StoreView cluster() {
    return cluster(
        List.of(
            new HistoryLine(
                1,
                new Lsn(25_000_000),
                "no recovery target specified",
                Optional.of("2026-11-24T16:31:12.763918+00:00"),
                Optional.of("node2")),
            new HistoryLine(
                2,
                new Lsn(50_000_000),
                "no recovery target specified",
                Optional.empty(),
                Optional.empty())));
  }

  static StoreView cluster(List<HistoryLine> history) {
    Map<String, Object> configuration = new LinkedHashMap<>();
    configuration.put("ttl", 30);
    configuration.put("loop_wait", 10);
    return new StoreView(
        Optional.of(new LeaderKey("node1", LeaseId.of(77), 5)),
        new TreeMap<>(
            Map.of(
                "node1", member("node1", MemberRole.PRIMARY, Optional.empty()),
                "node2", member("node2", MemberRole.REPLICA, Optional.of("streaming")),
                "node3", member("node3", MemberRole.REPLICA, Optional.of("streaming")))),
        new StoreView.Configuration(Optional.of(configuration), 9),
        Optional.of("7440000000000000001"),
        Optional.empty(),
        new StoreView.Timelines(Optional.of(history), TimelineClaim.NONE),
        0,
        ClusterStatus.at(LEADER_AT),
        SyncState.ABSENT,
        Map.of());
  }

  static Member member(String name, MemberRole role, Optional<String> replicationState) {
    return new Member(
        name,
        "postgres://" + name + ":5432/postgres",
        "http://" + name + ":8008/patroni",
        "running",
        role,
        Tags.NONE,
        new Member.Replication(Optional.of(LEADER_AT), Optional.of(3), replicationState),
        Map.of(),
        LeaseId.NONE);
  }

  static StoreView withLeader(StoreView view, Optional<String> leader) {
    return change(
        view,
        leader.map(name -> new LeaderKey(name, LeaseId.of(78), 20)),
        view.failover(),
        view.sync());
  }

  static StoreView withFailover(StoreView view, Optional<ManualFailover> failover) {
    return change(view, view.leader(), failover, view.sync());
  }

  static StoreView withSync(StoreView view, SyncState sync) {
    return change(view, view.leader(), view.failover(), sync);
  }

  private static StoreView change(
      StoreView view,
      Optional<LeaderKey> leader,
      Optional<ManualFailover> failover,
      SyncState sync) {
    return new StoreView(
        leader,
        view.members(),
        view.configuration(),
        view.initialize(),
        failover,
        view.timelines(),
        view.released(),
        view.status(),
        sync,
        view.failsafe());
  }

  static StoreView withMembers(StoreView view, UnaryOperator<Map<String, Member>> change) {
    return new StoreView(
        view.leader(),
        new TreeMap<>(change.apply(new TreeMap<>(view.members()))),
        view.configuration(),
        view.initialize(),
        view.failover(),
        view.timelines(),
        view.released(),
        view.status(),
        view.sync(),
        view.failsafe());
  }

  /** The default settings, except for those that affect the REST API. */
  static DynamicSettings settings(
      boolean paused, SynchronousMode mode, boolean failsafe, boolean standbyCluster) {
    DynamicSettings base = DynamicSettings.DEFAULTS;
    return new DynamicSettings(
        base.timing(),
        base.failover(),
        new DynamicSettings.SynchronousReplication(mode, false, 1, -1),
        failsafe,
        paused,
        base.slots(),
        base.rewind(),
        base.maximumTimelinesHistory(),
        base.postgresql(),
        standbyCluster
            ? Optional.of(
                new DynamicSettings.StandbyCluster(
                    Optional.of("elsewhere"),
                    Optional.empty(),
                    Optional.empty(),
                    new TreeMap<>(),
                    List.of()))
            : Optional.empty());
  }

  static DynamicSettings paused() {
    return settings(true, SynchronousMode.OFF, false, false);
  }

  static ServerStatus primaryStatus() {
    return new ServerStatus(
        "2026-11-24 16:31:12.763918+00:00",
        150_018,
        Role.PRIMARY,
        3,
        new ServerStatus.Wal(
            Optional.of(LEADER_AT),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            false,
            Optional.empty()),
        Optional.empty(),
        List.of(
            new ServerStatus.Replica(
                "replicator", "node2", Optional.of("10.0.0.2"), "streaming", "async", 0)));
  }

  /** A streaming replica that has replayed all but {@code lag} bytes. */
  static ServerStatus replicaStatus(long lag) {
    return new ServerStatus(
        "2026-11-24 16:31:12.763918+00:00",
        150_018,
        Role.REPLICA,
        3,
        new ServerStatus.Wal(
            Optional.empty(),
            Optional.of(LEADER_AT),
            Optional.of(new Lsn(LEADER_AT.bytes() - lag)),
            Optional.of("2026-11-25 01:59:58.5+00:00"),
            false,
            Optional.of(LEADER_AT)),
        Optional.of("streaming"),
        List.of());
  }
}
