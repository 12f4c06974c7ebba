package dev.ordeal.agent.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.cycle.ServerStatus;
import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.SynchronousMode;
import dev.ordeal.agent.policy.model.Tags;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.Role;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class HealthChecksTest {
  private static final List<String> PATHS =
      List.of(
          "/primary",
          "/leader",
          "/standby-leader",
          "/replica",
          "/read-only",
          "/sync",
          "/async",
          "/quorum",
          "/read-only-sync",
          "/read-only-quorum",
          "/health",
          "/liveness",
          "/readiness");

  private static int code(Nodes.Node node, String target) {
    return code(node, target, Optional.empty());
  }

  private static int code(Nodes.Node node, String target, Optional<ServerStatus> server) {
    RestRequest request = RestRequest.local("GET", target, Optional.empty());
    return HealthChecks.code(
        request.path(),
        request.query(),
        server.isPresent() || HealthChecks.needsServer(request.path(), request.query())
            ? new NodeStatus("node2", node.snapshot(), true, server, Optional.empty(), Nodes.NOW)
            : new NodeStatus(
                "node2", node.snapshot(), false, Optional.empty(), Optional.empty(), Nodes.NOW));
  }

  /** The paths that answer 200. */
  private static List<String> good(Nodes.Node node, Optional<ServerStatus> server) {
    return PATHS.stream().filter(path -> code(node, path, server) == 200).toList();
  }

  @Test
  void a_replica_that_has_replayed_past_the_end_of_its_timeline_gets_no_reads() {
    Nodes.Node cutOff = Nodes.replica().with(node -> node.streaming = false);
    assertThat(code(cutOff, "/replica")).isEqualTo(200);
    assertThat(good(cutOff.with(node -> node.timeline = 2), Optional.empty()))
        .containsExactly("/health", "/liveness");
  }

  @Test
  void a_diverged_replica_gets_no_reads_while_it_streams_its_old_timeline_again() {
    assertThat(good(Nodes.replica().with(node -> node.timeline = 2), Optional.empty()))
        .containsExactly("/health", "/liveness");
  }

  @Test
  void a_diverged_replica_gets_no_reads_although_the_history_does_not_show_it() {
    assertThat(good(Nodes.replica().with(node -> node.diverged = true), Optional.empty()))
        .containsExactly("/health", "/liveness");
  }

  @Test
  void a_diverged_replica_gets_no_reads_after_it_has_lost_the_store() {
    Nodes.Node cutOff =
        Nodes.replica()
            .with(node -> {
              node.streaming = false;
              node.storeReachable = false;
              node.storeReadAt = Nodes.NOW.minus(Duration.ofMinutes(5));
            });
    assertThat(code(cutOff, "/replica")).isEqualTo(200);
    assertThat(code(cutOff.with(node -> node.timeline = 2), "/replica")).isEqualTo(503);
  }

  @Test
  void a_replica_that_streams_the_timeline_of_the_leader_gets_reads_despite_a_wrong_history() {
    var ended = new HistoryLine(3, new Lsn(60_000_000), "", Optional.empty(), Optional.empty());
    Nodes.Node replica =
        Nodes.replica().with(node -> node.store = Optional.of(Nodes.cluster(List.of(ended))));
    assertThat(code(replica, "/replica")).isEqualTo(200);
    assertThat(code(replica.with(node -> node.streaming = false), "/replica")).isEqualTo(503);
  }

  @Test
  void the_member_key_that_a_new_leader_had_as_a_replica_does_not_disprove_the_history() {
    var ended = new HistoryLine(3, new Lsn(60_000_000), "", Optional.empty(), Optional.empty());
    StoreView view = Nodes.withLeader(Nodes.cluster(List.of(ended)), Optional.of("node3"));
    assertThat(code(Nodes.replica().with(node -> node.store = Optional.of(view)), "/replica"))
        .isEqualTo(503);
  }

  @Test
  void a_running_leader() {
    assertThat(good(Nodes.leader(), Optional.of(Nodes.primaryStatus())))
        .containsExactly(
            "/primary",
            "/leader",
            "/read-only",
            "/read-only-sync",
            "/read-only-quorum",
            "/health",
            "/liveness",
            "/readiness");
  }

  @Test
  void a_leader_that_gives_up_leadership_gets_no_writes() {
    Nodes.Node restarting =
        Nodes.leader()
            .with(node -> node.job = Optional.of(new Job(Job.Kind.RESTART, "restart", Nodes.NOW)));
    assertThat(code(restarting, "/primary")).isEqualTo(200);
    assertThat(code(switchingOver(Job.Kind.HAND_OVER), "/primary")).isEqualTo(200);
    assertThat(code(switchingOver(Job.Kind.DEMOTE), "/primary")).isEqualTo(503);
    assertThat(code(switchingOver(Job.Kind.DEMOTE), "/leader")).isEqualTo(200);
  }

  private static Nodes.Node switchingOver(Job.Kind kind) {
    return Nodes.leader()
        .with(node -> node.job = Optional.of(new Job(kind, "switchover", Nodes.NOW)));
  }

  @Test
  void a_leader_whose_server_is_down_gets_no_writes() {
    for (ServerState state : List.of(ServerState.CRASHED, ServerState.STARTING)) {
      Nodes.Node node =
          Nodes.leader()
              .with(leader -> {
                leader.state = state;
                leader.serverRole = Optional.empty();
              });
      assertThat(good(node, Optional.empty())).containsExactly("/liveness", "/readiness");
    }
  }

  @Test
  void a_leader_that_is_not_yet_in_production_gets_no_writes() {
    Nodes.Node node =
        Nodes.leader()
            .with(leader -> {
              leader.serverRole = Optional.of(Role.REPLICA);
              leader.role = MemberRole.PROMOTED;
            });
    assertThat(good(node, Optional.of(Nodes.replicaStatus(0))))
        .containsExactly("/replica", "/read-only", "/async", "/health", "/liveness", "/readiness");
  }

  @Test
  void a_leader_whose_lease_has_run_out() {
    Nodes.Node node = Nodes.leader().with(leader -> leader.leadsUntil = Optional.of(Nodes.NOW));
    assertThat(good(node, Optional.of(Nodes.primaryStatus())))
        .containsExactly("/health", "/liveness");
  }

  @Test
  void a_streaming_replica() {
    assertThat(good(Nodes.replica(), Optional.of(Nodes.replicaStatus(0))))
        .containsExactly("/replica", "/read-only", "/async", "/health", "/liveness", "/readiness");
  }

  @Test
  void a_replica_that_takes_no_reads() {
    Nodes.Node node =
        Nodes.replica().with(replica -> replica.tags = new Tags(Map.of("noloadbalance", true)));
    assertThat(good(node, Optional.of(Nodes.replicaStatus(0))))
        .containsExactly("/health", "/liveness", "/readiness");
  }

  @Test
  void a_replica_that_does_not_stream() {
    ServerStatus status = Nodes.replicaStatus(0);
    ServerStatus alone =
        new ServerStatus(
            status.postmasterStartTime(),
            status.serverVersion(),
            Role.REPLICA,
            3,
            new ServerStatus.Wal(
                Optional.empty(),
                status.wal().received(),
                status.wal().replayed(),
                Optional.empty(),
                false,
                Optional.empty()),
            Optional.empty(),
            List.of());
    assertThat(good(Nodes.replica(), Optional.of(alone)))
        .containsExactly("/replica", "/read-only", "/async", "/health", "/liveness");
  }

  @Test
  void a_replica_without_a_running_server() {
    for (ServerState state :
        List.of(ServerState.STARTING, ServerState.STOPPED, ServerState.CREATING_REPLICA)) {
      Nodes.Node node =
          Nodes.replica()
              .with(replica -> {
                replica.state = state;
                replica.serverRole = Optional.empty();
              });
      assertThat(good(node, Optional.empty())).containsExactly("/liveness");
    }
  }

  @Test
  void a_server_that_does_not_answer_its_query() {
    var replica =
        new NodeStatus(
            "node2",
            Nodes.replica().snapshot(),
            true,
            Optional.empty(),
            Optional.empty(),
            Nodes.NOW);
    assertThat(PATHS.stream().filter(path -> HealthChecks.code(path, Map.of(), replica) == 200))
        .containsExactly("/liveness");
    var leader =
        new NodeStatus(
            "node1",
            Nodes.leader().snapshot(),
            true,
            Optional.empty(),
            Optional.empty(),
            Nodes.NOW);
    assertThat(HealthChecks.code("/primary", Map.of(), leader)).isEqualTo(200);
    assertThat(HealthChecks.code("/health", Map.of(), leader)).isEqualTo(503);
  }

  @Test
  void the_leader_of_a_standby_cluster() {
    Nodes.Node node =
        Nodes.leader()
            .with(leader -> {
              leader.settings = Nodes.settings(false, SynchronousMode.OFF, false, true);
              leader.serverRole = Optional.of(Role.REPLICA);
              leader.role = MemberRole.STANDBY_LEADER;
            });
    assertThat(good(node, Optional.of(Nodes.replicaStatus(0))))
        .containsExactly(
            "/leader",
            "/standby-leader",
            "/read-only",
            "/read-only-sync",
            "/read-only-quorum",
            "/health",
            "/liveness",
            "/readiness");
  }

  @Test
  void a_synchronous_standby() {
    Nodes.Node node = inSync(SynchronousMode.ON);
    assertThat(good(node, Optional.of(Nodes.replicaStatus(0))))
        .containsExactly(
            "/replica",
            "/read-only",
            "/sync",
            "/read-only-sync",
            "/health",
            "/liveness",
            "/readiness");
  }

  @Test
  void no_standby_is_synchronous_while_one_replaces_another() {
    SyncState both = SyncState.of("node1", List.of("node2", "node3"), 1, 4);
    Nodes.Node replaced =
        inSync(SynchronousMode.ON)
            .with(node -> node.store = Optional.of(Nodes.withSync(Nodes.cluster(), both)));
    assertThat(code(replaced, "/sync")).isEqualTo(503);
  }

  @Test
  void a_voter_of_a_quorum() {
    Nodes.Node node = inSync(SynchronousMode.QUORUM);
    assertThat(good(node, Optional.of(Nodes.replicaStatus(0))))
        .containsExactly(
            "/replica",
            "/read-only",
            "/quorum",
            "/read-only-quorum",
            "/health",
            "/liveness",
            "/readiness");
  }

  @Test
  void a_key_sync_counts_only_while_the_mode_is_on() {
    assertThat(code(inSync(SynchronousMode.OFF), "/sync")).isEqualTo(503);
    assertThat(code(inSync(SynchronousMode.OFF), "/async")).isEqualTo(200);
  }

  private static Nodes.Node inSync(SynchronousMode mode) {
    return Nodes.replica()
        .with(node -> {
          node.settings = Nodes.settings(false, mode, false, false);
          node.store =
              Optional.of(
                  Nodes.withSync(Nodes.cluster(), SyncState.of("node1", List.of("NODE2"), 0, 4)));
        });
  }

  @Test
  void sync_paths_need_a_view_of_the_store_not_older_than_the_lease() {
    Nodes.Node node = inSync(SynchronousMode.ON);
    node.storeReachable = false;
    node.storeReadAt = Nodes.NOW.minus(Duration.ofSeconds(29));
    assertThat(code(node, "/sync")).isEqualTo(200);
    node.storeReadAt = Nodes.NOW.minus(Duration.ofSeconds(30));
    assertThat(code(node, "/sync")).isEqualTo(503);
    assertThat(code(node, "/async")).isEqualTo(503);
    assertThat(code(node, "/replica")).isEqualTo(200);
  }

  @Test
  void a_paused_node_without_store_follows_its_own_role() {
    Nodes.Node node =
        Nodes.leader()
            .with(leader -> {
              leader.settings = Nodes.paused();
              leader.storeReachable = false;
              leader.storeReadAt = Nodes.NOW.minus(Duration.ofSeconds(60));
              leader.leadsUntil = Optional.empty();
            });
    assertThat(code(node, "/primary")).isEqualTo(200);
    assertThat(code(node, "/leader")).isEqualTo(200);
    node.state = ServerState.CRASHED;
    node.serverRole = Optional.empty();
    assertThat(code(node, "/primary")).isEqualTo(503);
    assertThat(code(node, "/leader")).isEqualTo(200);
    assertThat(code(node, "/standby-leader")).isEqualTo(503);
  }

  @Test
  void a_paused_leader_stays_one_without_a_server() {
    Nodes.Node node =
        Nodes.leader()
            .with(leader -> {
              leader.settings = Nodes.paused();
              leader.state = ServerState.STOPPED;
              leader.serverRole = Optional.empty();
            });
    assertThat(code(node, "/leader")).isEqualTo(200);
    assertThat(code(node, "/primary")).isEqualTo(503);
  }

  @Test
  void the_lag_of_a_replica() {
    Nodes.Node node = Nodes.replica();
    Optional<ServerStatus> behind = Optional.of(Nodes.replicaStatus(1_048_576));
    assertThat(code(node, "/replica?lag=1MB", behind)).isEqualTo(200);
    assertThat(code(node, "/replica?lag=1048575", behind)).isEqualTo(503);
    assertThat(code(node, "/read-only?lag=1048575", behind)).isEqualTo(503);
    assertThat(code(node, "/async?lag=1048575", behind)).isEqualTo(503);
    assertThat(code(node, "/replica?lag=nonsense", behind)).isEqualTo(200);
    assertThat(code(node, "/replica?lag=1MB", Optional.empty())).isEqualTo(503);
    assertThat(code(node, "/health?lag=1", behind)).isEqualTo(200);
  }

  @Test
  void a_leader_does_not_lag() {
    assertThat(code(Nodes.leader(), "/read-only?lag=0", Optional.of(Nodes.primaryStatus())))
        .isEqualTo(200);
  }

  @Test
  void readiness_by_what_is_replayed_or_received() {
    Nodes.Node node = Nodes.replica();
    assertThat(code(node, "/readiness", Optional.of(Nodes.replicaStatus(1_048_576))))
        .isEqualTo(200);
    Optional<ServerStatus> behind = Optional.of(Nodes.replicaStatus(1_048_577));
    assertThat(code(node, "/readiness", behind)).isEqualTo(503);
    assertThat(code(node, "/readiness?mode=apply", behind)).isEqualTo(503);
    assertThat(code(node, "/readiness?mode=write", behind)).isEqualTo(200);
    assertThat(code(node, "/readiness?lag=2MB", behind)).isEqualTo(200);
  }

  @Test
  void readiness_without_a_store() {
    Nodes.Node node = Nodes.replica().with(replica -> replica.store = Optional.empty());
    ServerStatus status = Nodes.replicaStatus(0);
    ServerStatus blind =
        new ServerStatus(
            status.postmasterStartTime(),
            status.serverVersion(),
            Role.REPLICA,
            3,
            new ServerStatus.Wal(
                Optional.empty(),
                status.wal().received(),
                status.wal().replayed(),
                Optional.empty(),
                false,
                Optional.empty()),
            Optional.of("streaming"),
            List.of());
    assertThat(code(node, "/readiness", Optional.of(status))).isEqualTo(200);
    assertThat(code(node, "/readiness", Optional.of(blind))).isEqualTo(503);
    node.failsafeActive = true;
    assertThat(code(node, "/readiness", Optional.of(blind))).isEqualTo(200);
  }

  @Test
  void liveness_depends_on_the_cycle() {
    Nodes.Node leader =
        Nodes.leader().with(node -> node.cycleEnded = Nodes.NOW.minus(Duration.ofSeconds(30)));
    assertThat(code(leader, "/liveness")).isEqualTo(503);
    leader.settings = Nodes.paused();
    assertThat(code(leader, "/liveness")).isEqualTo(200);
    Nodes.Node replica =
        Nodes.replica().with(node -> node.cycleEnded = Nodes.NOW.minus(Duration.ofSeconds(59)));
    assertThat(code(replica, "/liveness")).isEqualTo(200);
    replica.cycleEnded = Nodes.NOW.minus(Duration.ofSeconds(60));
    assertThat(code(replica, "/liveness")).isEqualTo(503);
  }

  @Test
  void tags_in_the_query() {
    Map<String, Object> written = new TreeMap<>();
    written.put("zone", "berlin");
    written.put("weight", 5);
    written.put("clonefrom", true);
    written.put("nosync", false);
    Nodes.Node node = Nodes.replica().with(replica -> replica.tags = new Tags(written));
    assertThat(code(node, "/replica?tag_zone=berlin&tag_weight=5&tag_clonefrom=true"))
        .isEqualTo(200);
    assertThat(code(node, "/replica?tag_zone=paris")).isEqualTo(503);
    assertThat(code(node, "/replica?tag_rack=1")).isEqualTo(503);
    assertThat(code(node, "/health?tag_zone=paris")).isEqualTo(503);
    assertThat(code(node, "/replica?tag_nosync=false")).isEqualTo(503);
    assertThat(code(Nodes.leader(), "/primary?tag_zone=paris")).isEqualTo(200);
  }

  @Test
  void paths_match_by_what_they_contain() {
    for (String path : List.of("/", "/master", "/read-write", "/my/primary", "/is-master-up")) {
      assertThat(code(Nodes.leader(), path)).as(path).isEqualTo(200);
      assertThat(code(Nodes.replica(), path)).as(path).isEqualTo(503);
    }
    assertThat(code(Nodes.replica(), "/my-replica")).isEqualTo(200);
    assertThat(code(Nodes.replica(), "/healthz")).isEqualTo(200);
    assertThat(code(Nodes.leader(), "/standby_leader")).isEqualTo(503);
    assertThat(code(Nodes.leader(), "/nothing")).isEqualTo(503);
    assertThat(code(inSync(SynchronousMode.ON), "/synchronous")).isEqualTo(200);
    assertThat(code(inSync(SynchronousMode.ON), "/asynchronous")).isEqualTo(503);
    assertThat(code(inSync(SynchronousMode.ON), "/sync/more")).isEqualTo(503);
  }

  @Test
  void only_lag_and_readiness_query_the_server() {
    assertThat(HealthChecks.needsServer("/replica", Map.of())).isFalse();
    assertThat(HealthChecks.needsServer("/primary", Map.of())).isFalse();
    assertThat(HealthChecks.needsServer("/replica", Map.of("lag", "1MB"))).isTrue();
    assertThat(HealthChecks.needsServer("/readiness", Map.of())).isTrue();
    assertThat(HealthChecks.needsServer("/liveness", Map.of("lag", "1MB"))).isFalse();
  }
}
