package dev.ordeal.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.compose.ComposeProject;
import dev.ordeal.environment.observed.ObservedProject;
import dev.ordeal.environment.observed.ObservedProject.Agent;
import dev.ordeal.environment.observed.ObservedProject.Entries;
import dev.ordeal.environment.observed.ObservedProject.Member;
import dev.ordeal.environment.observed.ObservedProject.Route;
import dev.ordeal.environment.observed.ObservedProject.Timing;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.environment.plan.PortPurposes;
import dev.ordeal.environment.plan.ProxyPlan;
import dev.ordeal.environment.plan.Replication;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The environment file of an observed project is read back as what was observed. */
class ObservedEnvironmentTest {
  private static final Member LB = member("lb", Map.of(5000, 6432, 5001, 6433, 7000, 8404));
  private static final Route ONE_PROXY =
      new Route(
          List.of(LB), at("lb"), at("lb"), false, Optional.of(ProxyPlan.Balance.LEAST_CONNECTIONS));

  @TempDir Path folder;

  private List<Member> nodes =
      List.of(
          member("db1", Map.of(5432, 5432, 8008, 8008)),
          member("db2", Map.of(5432, 5432, 8008, 8008)));
  private List<Member> store = List.of(member("dcs", Map.of(2379, 2379, 2380, 2380)));
  private StoreKind kind = StoreKind.ETCD;
  private List<Member> gateways = List.of();
  private Agent agent =
      new Agent(
          AgentPlan.Kind.PATRONI,
          Optional.of("patroni"),
          Optional.of(
              new Timing(Duration.ofSeconds(20), Duration.ofSeconds(1), Duration.ofSeconds(9))),
          Optional.of("/service/orders/"));
  private Replication replication = new Replication(Replication.Mode.SYNCHRONOUS, 1, 1 << 20);
  private List<String> untested = List.of();
  private String database = "postgres";
  private Optional<LocatedNode> draft = Optional.empty();

  private static Member member(String service, Map<Integer, Integer> ports, Integer... other) {
    return new Member(service, "seen", new TreeMap<>(ports), new TreeSet<>(List.of(other)));
  }

  private static Entries at(String... services) {
    return new Entries(List.of(services), Optional.empty());
  }

  private Adoption adoption(Route route) throws IOException {
    var observed =
        new ObservedProject(
            nodes,
            new ObservedProject.Store(kind, store, gateways),
            route,
            Optional.empty(),
            agent,
            replication,
            new ObservedProject.Clients("postgres", database),
            new TreeMap<>(Map.of("web", "listens on 80")),
            List.of("the statistics page cannot be read"),
            untested,
            new ObservedProject.Elapsed(Duration.ofSeconds(12), Duration.ofSeconds(2)));
    Path file = Files.writeString(folder.resolve("my compose.yaml"), "services: {}");
    return ObservedEnvironment.of(
        observed, new ComposeProject(file, List.of(), Optional.empty()), folder, draft);
  }

  /** Also checks that every member has exactly the observed ports. */
  private EnvironmentPlan readBack(Route route) throws IOException {
    var problems = new Problems();
    String text = adoption(route).text();
    EnvironmentPlan plan =
        EnvironmentReader.read(Files.writeString(folder.resolve("e.yaml"), text), problems)
            .orElseThrow(() -> new AssertionError(text + problems.inOrder()));
    List<Member> members = new ArrayList<>(nodes);
    members.addAll(store);
    members.addAll(gateways);
    members.addAll(route.through());
    assertThat(ComposePlan.of(plan).members().values())
        .as(text)
        .containsExactlyInAnyOrderElementsOf(
            members.stream().map(ObservedEnvironmentTest::planned).toList());
    return plan;
  }

  private static ComposePlan.Member planned(Member member) {
    var ports = new TreeMap<>(member.ports());
    member.other().forEach(port -> ports.put(PortPurposes.other(port), port));
    return new ComposePlan.Member(member.service(), ports);
  }

  @Test
  void one_proxy() throws IOException {
    readBack(ONE_PROXY);

    assertThat(adoption(ONE_PROXY).text())
        .endsWith(
            """
            compose:
              file: my compose.yaml
              ports: {postgresql: 5432, rest-api: 8008, etcd: 2379, etcd-peers: 2380, writes: 6432, reads: 6433, statistics: 8404}
              keys: /service/orders/
            nodes: [db1, db2]
            store: {members: [dcs]}
            proxy: {name: lb, balance: least-connections}
            replication: {mode: synchronous, standbys: 1, maximum-lag-on-failover: 1MB}
            agent: {kind: patroni, ttl: 20s, loop-wait: 1s, retry-timeout: 9s}
            """);
  }

  @Test
  void the_summary_has_a_line_for_each_member_and_setting() throws IOException {
    assertThat(adoption(ONE_PROXY).summary())
        .map(Object::toString)
        .containsExactly(
            "node         db1: seen; ports 5432 (PostgreSQL), 8008 (REST API)",
            "node         db2: seen; ports 5432 (PostgreSQL), 8008 (REST API)",
            "store        dcs: seen; ports 2379 (clients), 2380 (peers)",
            "proxy        lb: seen; ports 6432 (writes), 6433 (reads), 8404 (statistics)",
            "writes       at lb:6432",
            "reads        at lb:6433, least-connections",
            "agent        patroni: ttl 20 s, loop_wait 1 s, retry_timeout 9 s; keys in"
                + " /service/orders/",
            "replication  synchronous, 1 standby",
            "login        user postgres, database postgres",
            "other        web: listens on 80",
            "note         the statistics page cannot be read",
            "time         healthy after 12.0 s, discovery took 2.0 s more");
  }

  @Test
  void a_proxy_without_a_port_for_reads_gets_none() throws IOException {
    var route =
        new Route(
            List.of(member("lb", Map.of(5000, 5432))),
            at("lb"),
            Entries.NONE,
            false,
            Optional.empty());

    assertThat(readBack(route).takesReads()).isFalse();
  }

  @Test
  void an_unknown_balance_does_not_become_round_robin() throws IOException {
    var route = new Route(List.of(LB), at("lb"), at("lb"), false, Optional.empty());

    assertThat(readBack(route).route().balance()).isEmpty();
  }

  @Test
  void a_pooler_before_two_proxies() throws IOException {
    database = "orders";
    var route =
        new Route(
            List.of(
                LB, member("lb2", Map.of(5001, 7001)), member("Pool", Map.of(5000, 6432), 9127)),
            new Entries(List.of("Pool"), Optional.of("rw")),
            at("lb2", "lb"),
            true,
            Optional.of(ProxyPlan.Balance.ROUND_ROBIN));

    EnvironmentPlan plan = readBack(route);

    assertThat(plan.route().writes(plan.nodes())).map(Link::destination).containsExactly("pool");
    assertThat(plan.route().reads(plan.nodes()))
        .map(Link::destination)
        .containsExactly("lb2", "lb");
    assertThat(adoption(route).text())
        .contains("database: orders", "databases: {writes: rw}", "reads-include-primary: true");
  }

  @Test
  void nodes_with_their_own_ports_and_names_and_neither_store_nor_proxy() throws IOException {
    nodes =
        List.of(
            member("primary", Map.of(5432, 5433), 2222), member("PG_2", Map.of(5432, 5434), 2222));
    store = List.of();
    agent = new Agent(AgentPlan.Kind.OTHER, Optional.empty(), Optional.empty(), Optional.empty());

    EnvironmentPlan plan = readBack(Route.DIRECT);

    assertThat(plan.proxyNames()).isEmpty();
    assertThat(plan.agent().kind()).isEqualTo(AgentPlan.Kind.OTHER);
    assertThat(adoption(Route.DIRECT).text()).doesNotContain("ttl", "lag", "keys");
  }

  @Test
  void a_pooler_in_each_node() throws IOException {
    Map<Integer, Integer> ports = Map.of(5432, 5432, 8008, 8008, 5000, 6432);
    nodes = List.of(member("db1", ports), member("db2", ports));

    EnvironmentPlan plan = readBack(Route.DIRECT);

    assertThat(plan.route().writes(plan.nodes())).map(Link::port).containsExactly(5000, 5000);
  }

  @Test
  void the_permitted_lag_is_exact() throws IOException {
    for (long lag : new long[] {0, 1_000_000, 32 << 20}) {
      replication = new Replication(Replication.Mode.ASYNCHRONOUS, 0, lag);

      assertThat(readBack(ONE_PROXY).replication()).isEqualTo(replication);
    }
  }

  @Test
  void logins_and_disk_of_a_draft_are_kept_and_nothing_else() throws IOException {
    draft =
        LocatedYaml.read(
            "draft",
            """
            compose:
              draft: true
              logins:
                clients:
                  user: app
                  password: a,b} "c"
            nodes: [wrong]
            disk: 2GB
            """,
            new Problems());

    EnvironmentPlan plan = readBack(ONE_PROXY);

    assertThat(plan.diskMegabytes()).isEqualTo(2048);
    assertThat(ComposePlan.of(plan).draft()).isFalse();
    assertThat(ComposePlan.of(plan).logins().workload().orElseThrow().password())
        .isEqualTo("a,b} \"c\"");
    assertThat(adoption(ONE_PROXY).summary().toString()).doesNotContain("a,b}");
  }

  @Test
  void consul_with_a_client_agent() throws IOException {
    kind = StoreKind.CONSUL;
    store = List.of(member("kv", Map.of(8500, 8500, 8300, 9300, 8301, 8301), 8302, 8600));
    gateways = List.of(member("Agent_1", Map.of(8500, 8510, 8301, 8301), 8600));

    EnvironmentPlan plan = readBack(ONE_PROXY);

    assertThat(plan.store().kind()).isEqualTo(StoreKind.CONSUL);
    assertThat(ComposePlan.of(plan).storeGateways()).containsExactly(new NodeName("agent-1"));
    assertThat(adoption(ONE_PROXY).summary().toString())
        .contains("9300 (peers), 8301 (gossip), 8500 (clients), 8302, 8600");
  }

  @Test
  void zookeeper_with_other_ports_on_each_member() throws IOException {
    kind = StoreKind.ZOOKEEPER;
    store =
        List.of(
            member("zoo1", Map.of(2181, 2181, 2888, 2888, 3888, 3888)),
            member("zoo2", Map.of(2181, 2182, 2888, 2889, 3888, 3889)));

    readBack(ONE_PROXY);

    assertThat(adoption(ONE_PROXY).text())
        .contains("store: {kind: zookeeper, members: [zoo1, zoo2]}");
  }

  @Test
  void what_runs_leave_out_is_kept_in_the_file() throws IOException {
    untested = List.of("client connections to the virtual address", "the proxy or pooler in `a`");

    assertThat(ComposePlan.of(readBack(ONE_PROXY)).untested()).isEqualTo(untested);
  }

  @Test
  void a_file_that_an_earlier_release_has_observed_is_still_read() {
    Path file = Path.of("src/test/resources/formats/observed-environment-1/environment.yaml");
    var problems = new Problems();

    EnvironmentPlan plan = EnvironmentReader.read(file, problems).orElseThrow();

    ComposePlan compose = ComposePlan.of(plan);
    assertThat(problems.inOrder()).isEmpty();
    assertThat(compose.members().values())
        .containsExactly(
            planned(member("door", Map.of(5000, 6001, 5001, 6002, 7000, 6090))),
            planned(member("east", Map.of(5432, 5432, 8008, 8008))),
            planned(member("store", Map.of(2379, 2379, 2380, 2380))),
            planned(member("west", Map.of(5432, 5432, 8008, 8008))));
    assertThat(compose.keyPrefix()).contains("/service/shop/");
    assertThat(compose.untested()).isEmpty();
    assertThat(plan.replication())
        .isEqualTo(new Replication(Replication.Mode.ASYNCHRONOUS, 0, 1 << 20));
    assertThat(plan.agent().loopWait()).hasSeconds(2);
  }
}
