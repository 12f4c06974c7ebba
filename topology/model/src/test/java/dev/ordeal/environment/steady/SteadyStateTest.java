package dev.ordeal.environment.steady;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.ClientRoute;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.environment.plan.Plans;
import dev.ordeal.environment.plan.ProxyOptions;
import dev.ordeal.environment.plan.ProxyPlan;
import dev.ordeal.environment.running.Probes.ClusterView;
import dev.ordeal.environment.running.Probes.ProxyLine;
import dev.ordeal.environment.running.Probes.ProxyView;
import dev.ordeal.environment.running.Probes.ServerView;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.NodeName;
import dev.ordeal.names.Role;
import dev.ordeal.yaml.Problems;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three nodes with node1 as leader; each test breaks something. */
class SteadyStateTest {
  private static final NodeName NODE1 = new NodeName("node1");
  private static final NodeName NODE2 = new NodeName("node2");
  private static final NodeName NODE3 = new NodeName("node3");

  private EnvironmentPlan plan = Plans.threeNodesSynchronous();
  private ClusterView cluster =
      new ClusterView(Optional.of(NODE1), List.of(NODE2), true, List.of(NODE2, NODE3));
  private final Map<NodeName, ServerView> servers =
      new TreeMap<>(
          Map.of(
              NODE1, server(Role.PRIMARY, 1),
              NODE2, server(Role.REPLICA, 1),
              NODE3, server(Role.REPLICA, 1)));
  private final List<ProxyLine> lines =
      new ArrayList<>(List.of(up("primary", NODE1), up("replicas", NODE2), up("replicas", NODE3)));

  private static ServerView server(Role role, int timeline) {
    return new ServerView(
        Reach.ANSWERED,
        Optional.of(role),
        Optional.of(timeline),
        Optional.of(new Lsn(1)),
        role == Role.REPLICA);
  }

  private static ProxyLine up(String backend, NodeName node) {
    return new ProxyLine(backend, node, true, 0, 0);
  }

  private List<String> missing() {
    return SteadyState.missing(
        plan,
        cluster,
        servers,
        Map.of(plan.proxyNames().getFirst(), new ProxyView(Reach.ANSWERED, lines)));
  }

  @Test
  void nothing_is_missing() {
    assertThat(missing()).isEmpty();
  }

  @Test
  void there_is_no_leader() {
    cluster = new ClusterView(Optional.empty(), List.of(), false, List.of());
    assertThat(missing()).containsExactly("no node holds the leader key");
  }

  @Test
  void servers_have_wrong_roles_or_timelines() {
    servers.put(NODE1, server(Role.REPLICA, 1));
    servers.put(NODE2, server(Role.REPLICA, 2));
    servers.remove(NODE3);
    assertThat(missing())
        .containsExactly(
            "node1 holds the leader key, but is not a primary",
            "node2 is not on the leader's timeline",
            "node3 is not streaming from the leader");
  }

  @Test
  void there_is_no_synchronous_standby() {
    cluster = new ClusterView(Optional.of(NODE1), List.of(), true, List.of(NODE2, NODE3));
    assertThat(missing()).containsExactly("only 0 of 1 synchronous standbys are active");
  }

  @ParameterizedTest
  @CsvSource({"site, false", "nofailover, true", "nosync, true"})
  void a_quorum_needs_every_standby_that_may_be_promoted(String tag, boolean isSteady) {
    String text =
        "{replication: {mode: quorum}, proxy: {name: proxy1}, agent: {tags: {node3: {%s: true}}}}"
            .formatted(tag);
    plan = EnvironmentReader.read("e", "e.yaml", text, new Problems()).orElseThrow();

    assertThat(missing())
        .isEqualTo(isSteady ? List.of() : List.of("only 1 of 2 synchronous standbys are active"));
  }

  @Test
  void a_proxy_with_http_checks_routes_writes_to_the_leader_alone() {
    lines.add(up("primary", NODE2));
    assertThat(missing())
        .containsExactly("proxy1 routes writes to [node1, node2] and reads to [node2, node3]");
  }

  @Test
  void every_proxy_of_the_route_must_route_correctly() {
    ProxyPlan first = plan.route().proxies().getFirst();
    var second =
        new ProxyPlan(
            new NodeName("proxy2"),
            first.balance(),
            first.check(),
            first.checkInterval(),
            1,
            1,
            true,
            0,
            ProxyPlan.CheckTimes.USUAL,
            ProxyPlan.Connections.USUAL,
            Optional.empty(),
            ProxyOptions.USUAL);
    plan = plan.withRoute(ClientRoute.through(List.of(first, second)));
    var views =
        Map.of(
            first.name(),
            new ProxyView(Reach.ANSWERED, lines),
            second.name(),
            new ProxyView(Reach.REFUSED, List.of()));
    assertThat(SteadyState.missing(plan, cluster, servers, views))
        .containsExactly("proxy2 routes writes to [] and reads to []");
  }

  @Test
  void a_proxy_with_tcp_checks_routes_to_every_server() {
    plan = Plans.read("knocks", "nodes: 3\nproxy: { check: tcp }\n");
    assertThat(missing()).hasSize(1);
    lines.addAll(List.of(up("primary", NODE2), up("primary", NODE3), up("replicas", NODE1)));
    assertThat(missing()).isEmpty();
  }

  @Test
  void commits_are_not_expected_to_wait_for_a_cascading_replica() {
    plan =
        Plans.read(
            "cascade",
            """
            nodes: 3
            replication: { mode: synchronous }
            agent: { tags: { node2: { nosync: true }, node3: { replicatefrom: node2 } } }
            """);
    cluster = new ClusterView(Optional.of(NODE1), List.of(), true, List.of(NODE2, NODE3));

    assertThat(missing()).isEmpty();
  }
}
