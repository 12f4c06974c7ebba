package dev.ordeal.environment.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.Link;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problem;
import dev.ordeal.yaml.Problems;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class StoreFormTest {
  private final Problems problems = new Problems();

  private EnvironmentPlan read(String text) {
    return EnvironmentReader.read("e", "e.yaml", text, problems)
        .orElseThrow(() -> new AssertionError(problems.inOrder().toString()));
  }

  private EnvironmentPlan changed(EnvironmentPlan base, String store) {
    return LocatedYaml.read("s.yaml", "{ based-on: e, store: " + store + " }", problems)
        .flatMap(changes -> EnvironmentReader.changed(base, changes, problems))
        .orElseThrow(() -> new AssertionError(problems.inOrder().toString()));
  }

  private static List<String> names(EnvironmentPlan plan) {
    return plan.store().members().stream().map(NodeName::value).toList();
  }

  @ParameterizedTest
  @EnumSource
  void one_line_chooses_the_store_of_every_shipped_environment(StoreKind kind) {
    for (String name : EnvironmentLibrary.shippedNames()) {
      EnvironmentPlan base =
          EnvironmentLibrary.shipped()
              .find(name, new Position("s.yaml", 1, 1), problems)
              .orElseThrow();
      assertThat(changed(base, "{ kind: " + kind.product() + " }").store())
          .isEqualTo(StorePlan.usual(kind, base.store().members().size()));
    }
    String note = "`fast_failover` has no effect: it needs etcd";
    assertThat(problems.notes())
        .containsExactlyElementsOf(kind == StoreKind.ETCD ? List.of() : List.of(note));
  }

  @Test
  void a_number_of_members_gets_the_names_of_the_kind() {
    assertThat(names(read("store: { members: 1, kind: consul }"))).containsExactly("consul1");
    assertThat(names(changed(read("store: { kind: zookeeper }"), "{ members: 1 }")))
        .containsExactly("zookeeper1");
  }

  @Test
  void names_of_the_user_stay_when_the_kind_changes() {
    assertThat(names(changed(read("store: { members: [a, b, c] }"), "{ kind: consul }")))
        .containsExactly("a", "b", "c");
  }

  @Test
  void timers_stay_while_the_kind_does() {
    EnvironmentPlan base = read("store: { kind: consul, session-ttl-min: 2s }");
    assertThat(changed(base, "{ kind: consul, raft-multiplier: 3 }").store().timers())
        .isEqualTo(
            new StoreTimers.Consul(
                3, Duration.ofSeconds(2), Duration.ofMillis(300), Duration.ofMillis(500)));
  }

  @Test
  void the_shortest_session_of_zookeeper_follows_its_tick() {
    StorePlan store = read("store: { kind: zookeeper, tick-time: 1s, sync-limit: 2 }").store();
    assertThat(store.timers())
        .isEqualTo(
            new StoreTimers.ZooKeeper(
                Duration.ofSeconds(1), 30, 2, Duration.ofSeconds(2), Duration.ofHours(1)));
    assertThat(store.electionTimeout()).hasSeconds(2);
  }

  @Test
  void an_image_belongs_to_the_kind_beside_it() {
    EnvironmentPlan plan = read("store: { kind: consul, image: example/consul:1.21 }");
    assertThat(plan.images().store(StoreKind.CONSUL)).isEqualTo("example/consul:1.21");
    assertThat(changed(plan, "{ kind: zookeeper }").images().hasCustom(StoreKind.ZOOKEEPER))
        .isFalse();
  }

  @Test
  void default_names_are_interchangeable_unless_a_member_has_that_name() {
    EnvironmentPlan plan = read("{ nodes: [etcd1, b], store: { kind: consul } }");
    assertThat(plan.meantBy("etcd2")).isEqualTo("consul2");
    assertThat(plan.meantBy("zookeeper3")).isEqualTo("consul3");
    assertThat(plan.meantBy("etcd1")).isEqualTo("etcd1");
    assertThat(plan.meantBy("etcd4")).isEqualTo("etcd4");
    assertThat(read("store: { members: [a, b, c] }").meantBy("etcd2")).isEqualTo("etcd2");
  }

  @Test
  void agents_connect_to_all_members_or_to_their_client_agent() {
    List<NodeName> members = List.of(new NodeName("a"), new NodeName("b"));
    assertThat(StoreKind.ZOOKEEPER.agentConfiguration(members))
        .isEqualTo(Map.of("zookeeper", Map.of("hosts", List.of("a:2181", "b:2181"))));
    assertThat(StoreKind.CONSUL.agentConfiguration(members))
        .isEqualTo(Map.of("consul", Map.of("host", "127.0.0.1:8500")));
  }

  @Test
  void gossip_has_a_link_between_any_two_consul_agents() {
    List<Link> links = LinkList.of(read("store: { kind: consul }"));
    assertThat(links).filteredOn(link -> link.port() == 8301).hasSize(6 * 5);
    assertThat(links)
        .filteredOn(link -> link.port() == 8300)
        .hasSize(3 * 3 + 3 * 2)
        .allMatch(link -> link.destination().startsWith("consul"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          store: {kind: consol, tick-time: 1s}                    | e.yaml:1:15: `consol` is not a kind of store; did you mean `consul`?
          store: consul                                           | e.yaml:1:8: `store` must be a mapping, not the value `consul`; did you mean `{ kind: consul }`?
          store: {tick-time: 1s}                                  | e.yaml:1:9: `tick-time` is a setting of ZooKeeper, but the store is etcd
          store: {kind: consul, pre-vote: on}                     | e.yaml:1:23: `pre-vote` is a setting of etcd, but the store is Consul
          store: {kind: zookeeper, max-session-timeout: 100ms}    | e.yaml:1:47: max-session-timeout is shorter than min-session-timeout
          store: {kind: consul, raft-multiplier: 11}              | e.yaml:1:40: expected a whole number
          store: {kind: consul, image: --privileged}              | e.yaml:1:30: invalid name of an image
          {store: {kind: consul}, nodes: 13}                      | e.yaml:1:32: the environment's network has too few addresses
          {store: {kind: consul, session-ttl-min: 11s}, agent: {kind: patroni}} | e.yaml:1:41: Consul refuses Patroni's sessions
          """)
  void a_problem_is_reported_at_its_position(String text, String expected) {
    assertThat(EnvironmentReader.read("e", "e.yaml", text, problems)).isEmpty();
    assertThat(problems.inOrder())
        .extracting(Problem::toString)
        .singleElement()
        .asString()
        .startsWith(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {kind: zookeeper, max-session-timeout: 4s} | ZooKeeper shortens sessions from the agents' ttl of 5s to 4s, because of store.max-session-timeout
          {kind: zookeeper, tick-time: 3s}           | ZooKeeper lengthens sessions from the agents' ttl of 5s to 6s, because of store.min-session-timeout
          {kind: consul, session-ttl-min: 10s}       | Consul lengthens sessions from the agents' ttl of 5s to 20s, because of store.session-ttl-min
          """)
  void a_limit_that_overrides_the_ttl_is_noted(String store, String note) {
    read("store: " + store);
    assertThat(problems.notes()).containsExactly(note);
  }
}
