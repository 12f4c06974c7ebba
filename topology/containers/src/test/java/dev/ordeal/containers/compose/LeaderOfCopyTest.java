package dev.ordeal.containers.compose;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.ComposePlans;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Probes.ClusterView;
import dev.ordeal.evidence.LeaderSource;
import dev.ordeal.evidence.Reach;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.probes.AgentKeys;
import dev.ordeal.live.probes.AgentNames;
import dev.ordeal.live.probes.LiveProbes;
import dev.ordeal.live.probes.StoreProbes;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.RealWorld;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The agents of a copy have names of their own, and its store may be unreadable. */
class LeaderOfCopyTest {
  private static final NodeName FIRST = new NodeName("patroni1");
  private static final NodeName SECOND = new NodeName("patroni2");
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private final Map<NodeName, HttpServer> agents = new HashMap<>();

  /** The store answers only for these keys; an empty value stands for a missing key. */
  private final Map<String, String> keys = new HashMap<>();

  /** Bound but not listening: it stands for every service other than the agents. */
  private final Socket refusing = new Socket();

  private LiveProbes probes;

  @BeforeEach
  void startAgents() throws IOException {
    refusing.bind(new InetSocketAddress(LOOPBACK, 0));
    EnvironmentPlan plan = ComposePlans.patroniDemo();
    for (NodeName node : plan.nodes()) {
      agents.put(node, agent("agent-of-" + node, node.equals(FIRST)));
    }
    Addresses addresses =
        fake(
            Addresses.class,
            (_, method, arguments) ->
                method.getName().equals("tls")
                    ? Optional.empty()
                    : method.getName().equals("verifiesHosts")
                        ? false
                        : new Endpoint(
                            LOOPBACK.getHostAddress(),
                            arguments[1].equals(ServicePorts.REST)
                                ? Objects.requireNonNull(agents.get((NodeName) arguments[0]))
                                    .getAddress()
                                    .getPort()
                                : refusing.getLocalPort()));
    StoreProbes store =
        fake(
            StoreProbes.class,
            (_, method, arguments) ->
                method.getName().equals("putThrough")
                    ? Reach.FAILED
                    : Optional.ofNullable(keys.get((String) arguments[0]))
                        .map(value ->
                            new StoreProbes.Entry(
                                Optional.of(value).filter(v -> !v.isEmpty()), 1)));
    var names = new AgentNames(plan, addresses);
    probes =
        new LiveProbes(
            RealWorld.of(1),
            plan,
            addresses,
            store,
            Optional.of(new AgentKeys("/", names::of)),
            names,
            new Login("postgres", "postgres", ""),
            Map.of(),
            _ -> Optional.empty());
  }

  private static <T> T fake(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private static HttpServer agent(String name, boolean primary) throws IOException {
    byte[] body = ("{\"patroni\":{\"name\":\"" + name + "\"}}").getBytes(StandardCharsets.UTF_8);
    HttpServer server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            boolean healthy = exchange.getRequestURI().getPath().equals("/primary") == primary;
            exchange.sendResponseHeaders(healthy ? 200 : 503, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
    return server;
  }

  @AfterEach
  void stopAgents() throws IOException {
    probes.close();
    agents.values().forEach(agent -> agent.stop(0));
    refusing.close();
  }

  private ClusterView cluster() {
    return probes.cluster(Duration.ofSeconds(30));
  }

  @Test
  void the_agents_report_the_leader_if_the_store_has_never_answered() {
    ClusterView cluster = cluster();
    assertThat(cluster.leader()).contains(FIRST);
    assertThat(cluster.unknown().leader()).isFalse();
  }

  /** As when the agents use version 2 of etcd's API. */
  @Test
  void a_store_that_answers_without_any_key_is_not_taken_for_a_cluster_without_a_leader() {
    keys.put("/leader", "");
    keys.put("/sync", "");

    ClusterView cluster = cluster();

    assertThat(cluster.leader()).contains(FIRST);
    assertThat(probes.leaderSource()).isEqualTo(LeaderSource.AGENTS);
    assertThat(cluster.unknown().synchronousStandbys()).as("no server answers").isTrue();
  }

  @Test
  void sensors_that_cannot_see_are_named_and_stay_so() {
    probes.chooseSensors();
    keys.put("/leader", "agent-of-patroni2");

    assertThat(cluster().leader()).contains(FIRST);
    assertThat(probes.canSee(Sensor.AGENT, FIRST)).isTrue();
    assertThat(probes.canSee(Sensor.STORE, new NodeName("etcd1"))).isFalse();
    assertThat(probes.notes())
        .satisfiesExactly(
            note -> assertThat(note).startsWith("the leader key cannot be read"),
            note -> assertThat(note).contains("store", "etcd1, etcd2, etcd3"),
            note -> assertThat(note).startsWith("no statistics can be read from haproxy"));
  }

  @Test
  void a_leader_whose_agent_stops_answering_has_not_lost_its_key() {
    assertThat(cluster().leader()).contains(FIRST);
    Objects.requireNonNull(agents.get(FIRST)).stop(0);

    Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> cluster().unknown().leader());
    assertThat(cluster().unknown().standbys()).containsExactly(FIRST);
  }

  @Test
  void the_leader_is_unknown_during_an_outage_of_a_readable_store() {
    keys.put("/leader", "agent-of-patroni2");
    assertThat(cluster().leader()).contains(SECOND);

    keys.clear();
    ClusterView cluster = cluster();
    assertThat(cluster.leader()).isEmpty();
    assertThat(cluster.unknown().leader()).isTrue();
  }

  @Test
  void synchronous_standbys_are_named_by_their_nodes() {
    keys.put("/leader", "agent-of-patroni1");
    keys.put("/sync", "{\"sync_standby\":\"agent-of-patroni2\"}");
    assertThat(cluster().synchronousStandbys()).containsExactly(SECOND);
  }

  @Test
  void the_servers_report_the_leader_unless_every_agent_answers() {
    Objects.requireNonNull(agents.get(SECOND)).stop(0);

    probes.chooseSensors();

    assertThat(probes.leaderSource()).isEqualTo(LeaderSource.SERVERS);
  }
}
