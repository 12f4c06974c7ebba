package dev.ordeal.environment.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.Link;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Problem;
import dev.ordeal.yaml.Problems;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The route of a copy, the ports of its members, and the links that follow from both. */
class RouteOfCopyTest {
  @TempDir Path folder;

  private static Map<Integer, Integer> ports(EnvironmentPlan plan, String member) {
    return Objects.requireNonNull(ComposePlan.of(plan).members().get(member)).ports();
  }

  private static List<String> links(List<Link> links) {
    return links.stream().map(link -> link.toString().substring("link ".length())).toList();
  }

  @Test
  void a_direct_route_has_no_proxy() {
    EnvironmentPlan plan = Copies.plan(folder, "", "route: direct");

    assertThat(plan.members()).map(NodeName::value).containsExactly("east", "west", "store");
    assertThat(links(plan.writeLinks()))
        .containsExactly("clients->east:5432", "clients->west:5432");
    assertThat(plan.readLinks()).isEqualTo(plan.writeLinks());
    assertThat(plan.route().balance()).isEmpty();
  }

  @Test
  void on_a_direct_route_a_port_for_writes_is_a_pooler_in_each_node() {
    EnvironmentPlan plan = Copies.plan(folder, "ports: {writes: 6432}", "route: direct");

    assertThat(ports(plan, "east")).isEqualTo(Map.of(5432, 5432, 8008, 8008, 5000, 6432));
    assertThat(links(plan.readLinks())).containsExactly("clients->east:5000", "clients->west:5000");
  }

  @Test
  void clients_enter_in_the_order_of_the_file() {
    EnvironmentPlan plan =
        Copies.plan(folder, "", "route: {through: [a, b], writes: [b, a, west], reads: a}");

    assertThat(links(plan.writeLinks()))
        .containsExactly("clients->b:5000", "clients->a:5000", "clients->west:5000");
    assertThat(links(plan.readLinks())).containsExactly("clients->a:5001");
    assertThat(ports(plan, "west")).containsOnlyKeys(5432, 8008, 5000);
    assertThat(ports(plan, "east")).containsOnlyKeys(5432, 8008);
  }

  @Test
  void neither_reads_nor_their_balance_are_assumed() {
    String route = "route: {through: a, writes: a}";
    assertThat(Copies.plan(folder, "", route).takesReads()).isFalse();
    assertThat(Copies.plan(folder, "", route).route().balance()).isEmpty();
    assertThat(Copies.plan(folder, "", route + ", proxy: {balance: source}").route().balance())
        .contains(ProxyPlan.Balance.SOURCE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                 | ''                                                                    | false
          ''                                 | route: direct                                                         | true
          ports: {writes: 5432, reads: 5432} | ''                                                                    | true
          ports: {writes: 5432, reads: 5432} | route: {through: a, writes: a, reads: a}                              | true
          ports: {writes: 6432, reads: 6432} | route: {through: a, writes: a, reads: a, databases: {reads: shop_ro}} | false
          ''                                 | route: {through: a, writes: a, reads: a}                              | false
          ''                                 | route: {through: a, writes: a, reads: a, reads-include-primary: true} | true
          """)
  void reads_may_be_meant_for_the_primary_too(String compose, String keys, boolean expected) {
    assertThat(Copies.plan(folder, compose, keys).readsIncludePrimary()).isEqualTo(expected);
  }

  @Test
  void the_ports_of_a_member_win_over_the_common_ones() {
    EnvironmentPlan plan =
        Copies.plan(
            folder,
            "ports: {postgresql: 5433, writes: 6001}, member-ports: {west: {postgresql: 5434,"
                + " rest-api: none}, pooler: {writes: 6432, reads: none}, store: {etcd: 4001}}",
            "route: {through: [pooler, door], writes: pooler, reads: door}");

    assertThat(ports(plan, "east")).isEqualTo(Map.of(5432, 5433, 8008, 8008));
    assertThat(ports(plan, "west")).isEqualTo(Map.of(5432, 5434));
    assertThat(ports(plan, "pooler")).isEqualTo(Map.of(5000, 6432));
    assertThat(ports(plan, "door")).isEqualTo(Map.of(5000, 6001, 5001, 5001));
    assertThat(ports(plan, "store")).isEqualTo(Map.of(2379, 4001, 2380, 2380));
  }

  @Test
  void another_port_is_never_taken_for_a_known_purpose() {
    EnvironmentPlan plan =
        Copies.plan(
            folder,
            "member-ports: {east: {postgresql: 5433, other: [2222, 5432, 2379, 8008]}}",
            "route: direct");

    assertThat(ports(plan, "east"))
        .hasSize(5)
        .containsEntry(5432, 5433)
        .containsEntry(2222, 2222)
        .containsEntry(PortPurposes.other(5432), 5432)
        .containsEntry(PortPurposes.other(2379), 2379);
  }

  @Test
  void every_member_has_a_link_to_another_port() {
    EnvironmentPlan plan = Copies.plan(folder, "member-ports: {east: {other: 2222}}", "");

    assertThat(LinkList.of(plan))
        .filteredOn(link -> link.port() == 2222)
        .extracting(Link::source)
        .containsExactly("west", "store", "proxy");
  }

  @Test
  void each_hop_has_links_to_the_others_and_to_the_nodes() {
    EnvironmentPlan plan =
        Copies.plan(
            folder,
            "member-ports: {door: {writes: 6001, reads: 6002, statistics: 8404}}",
            "route: {through: [pooler, door], writes: pooler}");

    assertThat(links(LinkList.of(plan)))
        .doesNotHaveDuplicates()
        .contains("clients->pooler:5000", "east->door:5000")
        .doesNotContain("clients->door:5000", "door->pooler:5001", "east->door:7000")
        .filteredOn(link -> link.startsWith("pooler->"))
        .containsExactlyInAnyOrder(
            "pooler->door:5000",
            "pooler->door:5001",
            "pooler->door:7000",
            "pooler->east:5432",
            "pooler->east:8008",
            "pooler->west:5432",
            "pooler->west:8008",
            "pooler->store:2379");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                   | route: none                                      | 4:8: expected `direct` or a mapping, not `none`
          ''                                   | route: {through: a, reads: a}                    | 4:8: `route` needs the key `writes`
          ports: {writes: 1}                   | route: {through: door, writes: dor}              | 4:32: `dor` is neither in `through` nor a node; did you mean `door`?
          ''                                   | route: {through: a, writes: a, reads: store}     | 4:39: `store` is neither in `through` nor a node
          ''                                   | route: {through: a, writes: [a, a]}              | 4:33: `a` is listed twice
          ''                                   | route: {through: [a, east], writes: a}           | 4:22: the name `east` is a duplicate
          ''                                   | route: {through: A_1, writes: east}              | 4:18: expected a name, not `A_1`
          ''                                   | route: {through: a, writes: a}, proxy: {name: a} | 4:41: the proxy cannot be named beside `route`
          ''                                   | route: direct, proxy: {balance: source}          | 4:16: a direct route has no proxy
          ports: {writes: none}                | ''                                               | 2:17: clients connect to `proxy` for writes, but it has no such port
          member-ports: {a: {reads: none}}     | route: {through: a, writes: a, reads: a}         | 2:27: clients connect to `a` for reads, but it has no such port
          member-ports: {east: {writes: 6432}} | route: direct                                    | 2:15: clients connect to `west` for writes, but it has no such port
          ''                                   | route: {through: [a, b], writes: a}              | 1:11: no port of `b` is given
          member-ports: {eest: {other: 1}}     | ''                                               | 2:16: there is no member `eest`; did you mean `east`?
          member-ports: {store: {reads: 1}}    | ''                                               | 2:24: the member `store` cannot have a port `reads`; use etcd, etcd-peers or other
          """)
  void a_mistake_gets_one_problem_at_its_position(String compose, String keys, String expected) {
    var problems = new Problems();

    assertThat(Copies.read(folder, compose, keys, problems)).isEmpty();
    assertThat(problems.inOrder())
        .singleElement()
        .extracting(Problem::toString)
        .asString()
        .startsWith(folder.resolve("copy.yaml") + ":" + expected);
  }

  @Test
  void only_a_copy_has_a_route_with_members() {
    var problems = new Problems();

    assertThat(
            EnvironmentReader.read("own", "own.yaml", "route: { through: a, writes: a }", problems))
        .isEmpty();
    assertThat(problems.inOrder())
        .singleElement()
        .asString()
        .startsWith("own.yaml:1:1: a `route` with members is only valid in a Compose environment");
  }
}
