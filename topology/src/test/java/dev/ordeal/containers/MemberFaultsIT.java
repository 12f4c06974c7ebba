package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.fault.Kill;
import dev.ordeal.environment.fault.Pause;
import dev.ordeal.environment.fault.Restart;
import dev.ordeal.environment.fault.Stop;
import dev.ordeal.environment.plan.Plans;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.Operation;
import dev.ordeal.environment.running.Operations;
import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions.Entry;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Reach;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Faults of whole containers, and of processes that only nodes under the reference agent have; and
 * the operations that are quick there. All are checked as clients and peers see them.
 */
@Tag("container")
@Tag("full")
class MemberFaultsIT {
  private static final Duration PROBE_LIMIT = Duration.ofMillis(500);

  /** Longer than this test may have to wait for processor time. */
  private static final Duration DOWNTIME = Duration.ofSeconds(10);

  private static final int RUNTIME_SOCKET = 9999;

  private static Started started;

  @BeforeAll
  static void start() {
    started = new Started(Plans.read("members", "nodes: 2\nagent: { kind: reference }\n"));
  }

  @AfterAll
  static void end() {
    started.close();
  }

  /** The agent keeps the checks of servers open that HAProxy has marked as down. */
  @Test
  void the_check_of_a_server_that_is_down_waits_for_a_change() throws IOException {
    long patience =
        started.environment.plan().route().proxies().getFirst().agentWaitTime().toMillis();
    NodeName replica = started.replica();
    Started.eventually(() -> lastCheckMillis(replica) >= patience);
    NodeName leader = started.leader();
    Started.eventually(() -> lastCheckMillis(leader) < patience);
  }

  /** How long the proxy took for its last check whether {@code node} is the primary. */
  private static long lastCheckMillis(NodeName node) throws IOException {
    NodeName proxy = started.environment.plan().proxyNames().getFirst();
    String address = started.environment.containers().addresses().of(proxy);
    try (Socket socket = new Socket(address, RUNTIME_SOCKET)) {
      socket.getOutputStream().write("show stat\n".getBytes(StandardCharsets.US_ASCII));
      List<String> rows =
          new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII)
              .lines()
              .toList();
      int column = List.of(rows.getFirst().split(",", -1)).indexOf("check_duration");
      return rows.stream()
          .filter(row -> row.startsWith("primary," + node + ","))
          .map(row -> Long.parseLong(row.split(",", -1)[column]))
          .findFirst()
          .orElseThrow();
    }
  }

  @TestFactory
  Stream<DynamicTest> a_component_does_not_answer_until_it_is_healed() {
    Supplier<Component> node = () -> new Component.Node(started.replica());
    Supplier<Component> proxy =
        () -> new Component.Proxy(started.environment.plan().proxyNames().getFirst());
    Supplier<Component> member = () -> new Component.StoreMember(new NodeName("etcd2"));
    return Stream.of(
        faultTest("a killed node", Kill::new, node),
        faultTest("a stopped node", Stop::new, node),
        faultTest("a killed proxy", Kill::new, proxy),
        faultTest("a stopped proxy", Stop::new, proxy),
        faultTest("a paused store member", Pause::new, member),
        faultTest("a stopped store member", Stop::new, member));
  }

  private static DynamicTest faultTest(
      String name, Function<Component, Fault> newFault, Supplier<Component> supplier) {
    return dynamicTest(
        name,
        () -> {
          Component component = supplier.get();
          Started.eventually(() -> answers(component));
          AppliedFault fault = started.applyAndCheck(newFault.apply(component));
          assertThat(answers(component)).isFalse();
          fault.heal();
          Started.eventually(() -> answers(component));
          started.awaitSteady();
        });
  }

  private static boolean answers(Component component) {
    var probes = started.environment.probes();
    return switch (component) {
      case Component.Node(NodeName name) ->
          probes.server(name, PROBE_LIMIT).reach() == Reach.ANSWERED;
      case Component.StoreMember(NodeName name) ->
          probes.storeWrite(name, PROBE_LIMIT) == Reach.ANSWERED;
      case Component.Proxy _ -> proxyReachesLeader();
      default -> throw new IllegalArgumentException("looked at elsewhere: " + component);
    };
  }

  private static boolean proxyReachesLeader() {
    try (Session session = started.environment.sessions().open(new Entry.Primary(), PROBE_LIMIT)) {
      session.readLatest("members", PROBE_LIMIT);
      return true;
    } catch (SessionFailure e) {
      return false;
    }
  }

  @Test
  void a_node_that_restarts_is_down_and_comes_back_by_itself() throws Exception {
    var node = new Component.Node(started.replica());
    String before = startOfServer(node.host());
    AppliedFault fault = started.applyAndCheck(new Restart(node, DOWNTIME));
    assertThat(answers(node)).isFalse();
    Started.eventually(() -> answers(node));
    assertThat(fault.inForce()).isFalse();
    assertThat(startOfServer(node.host())).isNotEqualTo(before);
    started.awaitSteady();
  }

  @Test
  void a_stopped_server_ends_its_sessions_and_is_started_by_its_agent() throws Exception {
    NodeName node = started.replica();
    String before = startOfServer(node);
    try (Session session =
        started.environment.sessions().open(new Entry.Beside(node), Started.LIMIT)) {
      session.readLatest("members", Started.LIMIT);
      AppliedFault fault = started.applyAndCheck(new Stop(new Component.Server(node)));
      assertThat(fault.inForce()).isFalse();
      assertThatThrownBy(() -> session.readLatest("members", Started.LIMIT))
          .isInstanceOf(SessionFailure.class);
    }
    Started.eventually(() -> answers(new Component.Node(node)));
    assertThat(startOfServer(node)).isNotEqualTo(before);
    started.awaitSteady();
  }

  private static String startOfServer(NodeName node) throws Exception {
    return started.ask(node, "select pg_postmaster_start_time()");
  }

  @Test
  void a_killed_guardian_is_replaced_while_its_server_commits() throws Exception {
    NodeName node = started.leader();
    String before = guardian(node);
    AppliedFault fault = started.applyAndCheck(new Kill(new Component.Guardian(node)));
    assertThat(fault.inForce()).isFalse();
    assertThat(state(node, before)).isNotEqualTo("S");
    Started.eventually(() -> !guardian(node).isEmpty() && !guardian(node).equals(before));
    started.awaitSteady();
    awaitCommit(started.leader());
  }

  @Test
  void a_paused_guardian_is_stopped_until_it_is_resumed() throws Exception {
    NodeName node = started.leader();
    String guardian = guardian(node);
    assertThat(state(node, guardian)).isEqualTo("S");
    AppliedFault fault = started.applyAndCheck(new Pause(new Component.Guardian(node)));
    // An agent that finds it stopped replaces it.
    assertThat(state(node, guardian)).isNotEqualTo("S");
    fault.heal();
    Started.eventually(() -> state(node, guardian(node)).equals("S"));
    started.awaitSteady();
  }

  /** The first attempt may find that the probe's connection ended with a server before. */
  private static void awaitCommit(NodeName node) {
    Started.eventually(() ->
        started.environment.probes().commit(node, Started.LIMIT).result()
            == CommitResult.COMMITTED);
  }

  /** The process ID of the guardian; empty when none runs. */
  private static String guardian(NodeName node) {
    return run(node, "guardian-pid").output().strip();
  }

  /** The state letter of a process; empty when there is none. */
  private static String state(NodeName node, String process) {
    return run(node, "sed -n 's/^State:\\s*\\(.\\).*/\\1/p' /proc/" + process + "/status")
        .output()
        .strip();
  }

  private static ExecAnswer run(NodeName node, String script) {
    return started.member(node).exec("postgres", Started.LIMIT, "bash", "-c", script);
  }

  @Test
  void a_failover_makes_its_candidate_the_leader() {
    NodeName before = started.leader();
    NodeName candidate = started.replica();
    accepted(new Operation.Failover(candidate));
    Started.eventually(() -> started.leader().equals(candidate));
    assertThat(candidate).isNotEqualTo(before);
    started.awaitSteady();
    awaitCommit(candidate);
  }

  @Test
  void a_reinitialized_replica_is_copied_again() {
    NodeName replica = started.replica();
    assertThat(run(replica, "touch \"$PGDATA/of-the-old-copy\"").ok()).isTrue();
    accepted(new Operation.Reinitialize(replica));
    Started.eventually(
        () -> run(replica, "[[ -f $PGDATA/PG_VERSION && ! -e $PGDATA/of-the-old-copy ]]").ok());
    started.awaitSteady();
    Started.eventually(
        () -> started.environment.probes().cluster(Started.LIMIT).streaming().contains(replica));
  }

  private static void accepted(Operation operation) {
    Operations.Answer answer =
        started.environment.operations().perform(operation, Started.PATIENCE);
    assertThat(answer.accepted()).as(answer.text()).isTrue();
  }
}
