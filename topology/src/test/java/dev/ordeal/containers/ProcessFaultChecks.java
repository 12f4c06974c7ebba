package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordeal.containers.faults.NodeProcesses;
import dev.ordeal.environment.Component;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.fault.Kill;
import dev.ordeal.environment.fault.Pause;
import dev.ordeal.environment.fault.PowerOff;
import dev.ordeal.environment.fault.Restart;
import dev.ordeal.environment.fault.SlowDisk;
import dev.ordeal.environment.fault.Stop;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.NoFaultTarget;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions.Entry;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Faults of processes and containers; each test leaves a steady environment. */
abstract class ProcessFaultChecks {
  private static final NodeName MEMBER = new NodeName("etcd2");
  private static final NodeName PROXY = new NodeName("proxy1");
  private final Started started;

  ProcessFaultChecks(Started started) {
    this.started = started;
  }

  @AfterEach
  void steady_again() {
    started.awaitSteady();
  }

  private void awaitWrites() {
    Started.eventually(
        () -> started.environment.probes().storeWrite(MEMBER, Started.LIMIT) == Reach.ANSWERED);
  }

  private Reach reachOfServer(NodeName node) {
    return started.environment.probes().server(node, Started.LIMIT).reach();
  }

  @Test
  void a_node_without_power_is_silent_to_its_peers_and_comes_back_with_its_data() throws Exception {
    NodeName node = started.replica();
    AppliedFault fault = started.applyAndCheck(new PowerOff(node));
    assertThat(fault.means()).isEqualTo("packet drop, then SIGKILL");
    assertThat(reachOfServer(node)).isNotEqualTo(Reach.ANSWERED);
    fault.heal();
  }

  @Test
  void a_killed_node_starts_without_the_lock_files_of_its_sockets() throws Exception {
    NodeName node = started.replica();
    String lock = "/tmp/.s.PGSQL.5433.lock";
    started.member(node).exec("postgres", Started.LIMIT, "touch", lock).checkedOutput();

    started.applyAndCheck(new Kill(new Component.Node(node))).heal();
    started.awaitSteady();

    assertThat(started.member(node).exec("postgres", Started.LIMIT, "ls", "-A", "/tmp").output())
        .contains(".s.PGSQL.5432.lock")
        .doesNotContain("5433");
  }

  @Test
  void a_killed_agent_leaves_its_server_and_comes_back() throws Exception {
    NodeName node = started.replica();
    AppliedFault fault = started.applyAndCheck(new Kill(new Component.Agent(node)));
    assertThat(started.environment.probes().agent(node, Started.LIMIT).reach())
        .isEqualTo(Reach.REFUSED);
    assertThat(reachOfServer(node)).isEqualTo(Reach.ANSWERED);
    fault.heal();
  }

  /** A stopped child would not notice that the postmaster has died. */
  @Test
  void a_killed_server_leaves_no_child_and_is_started_by_its_agent() throws Exception {
    NodeName node = started.replica();
    String child = started.ask(node, "select pid from pg_stat_wal_receiver");
    var processes = new NodeProcesses(started.member(node));
    processes.signal("STOP", child);

    AppliedFault fault = started.applyAndCheck(new Kill(new Component.Server(node)));

    assertThat(fault.inForce()).isFalse();
    await("the exit of the WAL receiver").atMost(Started.LIMIT).until(() -> !processes.runs(child));
  }

  @Test
  void no_child_of_a_killed_server_exits_by_itself(@TempDir Path folder) throws Exception {
    NodeName node = started.replica();
    Instant before = Instant.now();

    started.applyAndCheck(new Kill(new Component.Server(node)));
    started.awaitSteady();

    Path log = folder.resolve("node.log");
    started.member(node).saveLog(before, log);
    assertThat(log)
        .content()
        .contains("database system was interrupted")
        .doesNotContain("unexpected postmaster exit");
  }

  @Test
  void a_signal_for_a_postmaster_that_has_ended_fails() throws Exception {
    var processes = new NodeProcesses(started.member(started.replica()));
    String beyondPidMax = "4194305";
    assertThat(processes.runs(processes.server())).isTrue();
    assertThat(processes.runs(beyondPidMax)).isFalse();
    assertThatThrownBy(() -> processes.signalServer("KILL", beyondPidMax))
        .hasMessageContaining("No such process");
  }

  @Test
  void a_killed_backend_makes_its_server_recover() throws Exception {
    try (Session session =
        started.environment.sessions().open(new Entry.Primary(), Started.LIMIT)) {
      session.append("backend", 1, Started.LIMIT);
      started.applyAndCheck(new Kill(new Component.Backend(started.leader())));
    }
  }

  @Test
  void a_dead_node_has_no_backend_and_does_not_hide_a_stall_of_other_links() throws Exception {
    NodeName dead = started.replica();
    List<Cut.Flow> flows =
        Stream.of(started.leader(), dead)
            .map(node -> new Cut.Flow(started.besideLink(node), true, true))
            .toList();
    AppliedFault fault = started.applyAndCheck(new Kill(new Component.Node(dead)));
    assertThatThrownBy(
            () -> started.environment.faults().apply(new Kill(new Component.Backend(dead))))
        .isInstanceOf(NoFaultTarget.class);
    started.applyAndCheck(new Cut(flows, Cut.Manner.STALL)).heal();
    fault.heal();
  }

  @Test
  void a_killed_store_member_comes_back() throws Exception {
    AppliedFault fault = started.applyAndCheck(new Kill(new Component.StoreMember(MEMBER)));
    assertThat(started.environment.probes().storeWrite(MEMBER, Started.LIMIT))
        .isNotEqualTo(Reach.ANSWERED);
    fault.heal();
    awaitWrites();
  }

  @Test
  void a_paused_node_answers_nothing_until_it_is_resumed() throws Exception {
    NodeName node = started.replica();
    AppliedFault fault = started.applyAndCheck(new Pause(new Component.Node(node)));
    assertThat(started.environment.probes().server(node, Duration.ofMillis(300)).reach())
        .isEqualTo(Reach.SILENT);
    fault.heal();
  }

  @Test
  void a_paused_server_commits_nothing_while_its_agent_lives() throws Exception {
    NodeName node = started.leader();
    AppliedFault fault = started.applyAndCheck(new Pause(new Component.Server(node)));
    assertThat(started.environment.probes().commit(node, Duration.ofMillis(300)).result())
        .isEqualTo(CommitResult.SILENT);
    fault.heal();
  }

  @Test
  void a_paused_server_is_resumed_even_if_it_cannot_be_looked_up() throws Exception {
    NodeName node = started.replica();
    var processes = new NodeProcesses(started.member(node));
    String postmaster = processes.server();
    AppliedFault fault = started.applyAndCheck(new Pause(new Component.Server(node)));
    String lookup = "/usr/local/bin/server-pid";
    started.member(node).exec("root", Started.LIMIT, "chmod", "a-x", lookup).checkedOutput();
    try {
      assertThatThrownBy(processes::server).isInstanceOf(IOException.class);
      fault.heal();
    } finally {
      started.member(node).exec("root", Started.LIMIT, "chmod", "a+x", lookup).checkedOutput();
    }
    assertThat(processes.state(postmaster)).isNotEqualTo("T");
  }

  @Test
  void a_process_on_a_paused_node_is_resumed_after_the_node() throws Exception {
    NodeName node = started.replica();
    var processes = new NodeProcesses(started.member(node));
    String postmaster = processes.server();
    AppliedFault ofProcess = started.applyAndCheck(new Pause(new Component.Postmaster(node)));
    AppliedFault ofNode = started.applyAndCheck(new Pause(new Component.Node(node)));

    CompletableFuture<String> healing = CompletableFuture.supplyAsync(ofProcess::heal);
    try {
      await("the healing to wait").during(Duration.ofMillis(500)).until(() -> !healing.isDone());
    } finally {
      ofNode.heal();
    }

    assertThat(healing).succeedsWithin(Started.PATIENCE);
    assertThat(processes.state(postmaster)).isNotEqualTo("T");
  }

  @Test
  void a_node_of_patroni_has_no_guardian() {
    var processes = new NodeProcesses(started.member(started.replica()));
    assertThatThrownBy(processes::guardian).isInstanceOf(NoFaultTarget.class);
  }

  @Test
  void a_stopped_server_shuts_down_and_is_started_by_its_agent() throws Exception {
    NodeName node = started.replica();
    var processes = new NodeProcesses(started.member(node));
    String postmaster = processes.server();

    started.applyAndCheck(new Stop(new Component.Server(node)));

    assertThat(processes.runs(postmaster)).isFalse();
  }

  @Test
  void a_paused_postmaster_serves_open_sessions_and_no_new_ones() throws Exception {
    NodeName node = started.leader();
    Entry server = new Entry.Beside(node);
    try (Session open = started.environment.sessions().open(server, Started.LIMIT)) {
      open.append("postmaster", 1, Started.LIMIT);
      AppliedFault fault = started.applyAndCheck(new Pause(new Component.Postmaster(node)));
      open.append("postmaster", 2, Started.LIMIT);
      assertThatThrownBy(() -> started.environment.sessions().open(server, Duration.ofSeconds(1)))
          .isInstanceOf(SessionFailure.class);
      fault.heal();
    }
    started.environment.sessions().open(server, Started.LIMIT).close();
  }

  @Test
  void a_replica_with_paused_replay_falls_behind_until_it_is_resumed() throws Exception {
    NodeName leader = started.leader();
    Probes probes = started.environment.probes();
    NodeName replica = probes.cluster(Started.LIMIT).streaming().iterator().next();
    AppliedFault fault = started.applyAndCheck(new Pause(new Component.Replay(replica)));
    try (Session session =
        started.environment.sessions().open(new Entry.Beside(leader), Started.LIMIT)) {
      session.append("replay", 1, Started.LIMIT);
    }
    Probes.ServerView goal = probes.server(leader, Started.LIMIT);

    await()
        .atMost(Started.PATIENCE)
        .during(Duration.ofSeconds(1))
        .until(() -> !probes.server(replica, Started.LIMIT).hasReached(goal));
    fault.heal();
    Started.eventually(() -> probes.server(replica, Started.LIMIT).hasReached(goal));
  }

  @Test
  void a_store_leader_with_a_slow_disk_is_replaced_and_writes_again_when_healed() throws Exception {
    var probes = started.environment.probes();
    NodeName leader = probes.storeLeader(Started.LIMIT).orElseThrow();
    var slowDisk = new SlowDisk(new Component.StoreMember(leader), Duration.ofSeconds(2));
    AppliedFault fault = started.environment.faults().apply(slowDisk);
    assertThat(fault.means()).isEqualTo("slowed fsync");
    // An idle store never calls fsync. In a run, the store sensor writes to it.
    Started.eventually(() -> {
      probes.storeWrite(leader, Started.LIMIT);
      return fault.observeEffect(Duration.ZERO).isPresent();
    });
    Started.eventually(() -> {
      probes.storeWrite(leader, Started.LIMIT);
      return probes.storeLeader(Started.LIMIT).filter(now -> !now.equals(leader)).isPresent();
    });
    fault.heal();
    Started.eventually(() -> probes.storeWrite(leader, Started.LIMIT) == Reach.ANSWERED);
  }

  @Test
  void a_paused_agent_is_silent_and_its_server_is_not() throws Exception {
    NodeName node = started.leader();
    AppliedFault fault = started.applyAndCheck(new Pause(new Component.Agent(node)));
    // The first attempt may find that the probe's connection ended with a server before.
    Started.eventually(() ->
        started.environment.probes().commit(node, Started.LIMIT).result()
            == CommitResult.COMMITTED);
    fault.heal();
  }

  @Test
  void a_paused_proxy_is_thawed() throws Exception {
    started.applyAndCheck(new Pause(new Component.Proxy(PROXY))).heal();
  }

  @Test
  void a_stopped_agent_stops_its_server() throws Exception {
    NodeName node = started.replica();
    AppliedFault fault = started.applyAndCheck(new Stop(new Component.Agent(node)));
    assertThat(reachOfServer(node)).isEqualTo(Reach.REFUSED);
    fault.heal();
  }

  @Test
  void a_restart_heals_by_itself() throws Exception {
    AppliedFault fault =
        started.applyAndCheck(
            new Restart(new Component.StoreMember(MEMBER), Duration.ofMillis(500)));
    Started.eventually(() -> !fault.inForce());
    awaitWrites();
  }
}
