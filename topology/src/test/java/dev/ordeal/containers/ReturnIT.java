package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.fault.Kill;
import dev.ordeal.environment.fault.Pause;
import dev.ordeal.environment.plan.Plans;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.Operation;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Moment;
import dev.ordeal.world.RealWorld;
import dev.ordeal.world.World;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A member that was down is used again as soon as it is back: attempts that failed meanwhile do not
 * delay this.
 */
@Tag("container")
@Tag("full")
class ReturnIT {
  private static final NodeName REFERENCE = new NodeName("node1");
  private static final NodeName PATRONI = new NodeName("node2");
  private static final NodeName LEADER = new NodeName("node3");
  private static final Duration CHECK = Duration.ofSeconds(1);

  /** Long enough for TCP to pause for many seconds between two attempts to connect. */
  private static final Duration DOWNTIME = Duration.ofSeconds(15);

  private static final World WORLD = RealWorld.of(1);
  private static Started started;

  @BeforeAll
  static void start() {
    started =
        new Started(
            Plans.read(
                "return",
                """
                nodes: 3
                store: { members: 1 }
                proxy: { check-interval: 1s }
                agent:
                  { kind: reference, except: { node2: patroni }, ttl: 20s, loop-wait: 1s, retry-timeout: 3s }
                """));
    NodeName first = started.leader();
    if (!first.equals(LEADER)) {
      var handOver = new Operation.Switchover(first, Optional.of(LEADER));
      var answer = started.environment.operations().perform(handOver, Duration.ofSeconds(30));
      assertThat(answer.accepted()).as(answer.text()).isTrue();
      started.awaitSteady();
    }
  }

  @AfterAll
  static void end() {
    started.close();
  }

  @Test
  void the_proxy_uses_nodes_again_within_two_checks_after_they_were_dead() throws Exception {
    List<NodeName> nodes = List.of(REFERENCE, PATRONI);
    List<AppliedFault> kills = new ArrayList<>();
    for (NodeName node : nodes) {
      kills.add(started.applyAndCheck(new Kill(new Component.Node(node))));
    }
    WORLD.sleep(DOWNTIME);
    kills.forEach(AppliedFault::heal);
    assertThat(unusedWhileHealthy(nodes))
        .allSatisfy((node, time) -> assertThat(time).isLessThan(CHECK.multipliedBy(2)));
  }

  @Test
  void a_link_to_a_dead_node_closes_at_once_and_works_again() throws Exception {
    Link link = started.besideLink(PATRONI);
    AppliedFault kill = started.applyAndCheck(new Kill(new Component.Node(PATRONI)));
    for (int i = 0; i < 20; i++) {
      assertThat(closedAfter(link)).isLessThan(Duration.ofMillis(500));
    }
    kill.heal();
    started.awaitSteady();
  }

  @Test
  void a_link_to_a_node_that_was_killed_without_closing_its_links_closes_soon() throws Exception {
    started.member(PATRONI).kill();
    assertThat(closedAfter(started.besideLink(PATRONI))).isLessThan(Duration.ofSeconds(4));
    started.member(PATRONI).start();
    started.awaitSteady();
  }

  @Test
  void a_frozen_agent_with_a_full_backlog_delays_no_client() throws Exception {
    AppliedFault pause = started.applyAndCheck(new Pause(new Component.Agent(PATRONI)));
    Link checks = new Link("proxy", PATRONI.value(), ServicePorts.REST);
    List<Socket> clients = new ArrayList<>();
    try {
      // More than the backlog of Patroni's listening socket.
      for (int i = 0; i < 30; i++) {
        clients.add(connected(checks));
      }
      assertThat(closedAfter(checks)).isLessThan(Duration.ofSeconds(8));
    } finally {
      for (Socket client : clients) {
        client.close();
      }
    }
    pause.heal();
    assertThat(unusedWhileHealthy(List.of(PATRONI)))
        .allSatisfy((node, time) -> assertThat(time).isLessThan(CHECK.multipliedBy(2)));
  }

  /** How long the proxy leaves nodes unused whose agents already report them as healthy. */
  private static Map<NodeName, Duration> unusedWhileHealthy(List<NodeName> nodes) {
    Probes probes = started.environment.probes();
    NodeName proxy = started.environment.plan().proxyNames().getFirst();
    Map<NodeName, Moment> healthy = new HashMap<>();
    Map<NodeName, Duration> unused = new HashMap<>();
    Moment end = WORLD.monotonic().plus(Duration.ofMinutes(1));
    while (unused.size() < nodes.size() && WORLD.monotonic().isBefore(end)) {
      for (NodeName node : nodes) {
        if (probes.agent(node, CHECK).replicaStatus().equals(Optional.of(200))) {
          healthy.putIfAbsent(node, WORLD.monotonic());
        }
      }
      for (NodeName node : probes.proxy(proxy, CHECK).up("replicas")) {
        if (nodes.contains(node)) {
          Moment now = WORLD.monotonic();
          unused.putIfAbsent(node, now.since(healthy.getOrDefault(node, now)));
        }
      }
      WORLD.sleep(Duration.ofMillis(20));
    }
    System.out.println("fit, but not used: " + unused);
    assertThat(unused).containsOnlyKeys(nodes);
    return unused;
  }

  /** How long a new connection over {@code link} stays open; ten seconds at most. */
  private static Duration closedAfter(Link link) throws IOException {
    Moment begin = WORLD.monotonic();
    try (Socket socket = connected(link)) {
      assertThat(socket.getInputStream().read()).isNegative();
    } catch (SocketException closed) {
      // Refused, or reset.
    }
    return WORLD.monotonic().since(begin);
  }

  private static Socket connected(Link link) throws IOException {
    Endpoint endpoint = started.environment.containers().addresses().listen(link);
    Socket socket = new Socket();
    socket.setSoTimeout(10_000);
    socket.connect(endpoint.socketAddress(), 10_000);
    return socket;
  }
}
