package dev.ordeal.environment.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Problem;
import dev.ordeal.yaml.Problems;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The keys for routes, security and versions, in a file and in changes to it. */
class ProductionKeysTest {
  private final Problems problems = new Problems();

  private EnvironmentPlan plan(String file, String changes) {
    EnvironmentPlan base = EnvironmentReader.read("e", "e.yaml", file, problems).orElseThrow();
    LocatedNode node =
        LocatedYaml.read("s.yaml", "{ based-on: e, " + changes + " }", problems).orElseThrow();
    return EnvironmentReader.changed(base, node, problems).orElseThrow();
  }

  @Test
  void several_proxies_get_numbers_and_share_their_settings() {
    EnvironmentPlan two = plan("proxy: { count: 2, name: lb }", "proxy: { threads: 3 }");
    assertThat(two.proxyNames()).extracting(NodeName::value).containsExactly("lb1", "lb2");
    assertThat(two.route().proxies())
        .allMatch(proxy -> proxy.options().threads().equals(Optional.of(3)));
    assertThat(plan("proxy: { count: 2 }", "proxy: { count: 1 }").proxyNames())
        .extracting(NodeName::value)
        .containsExactly("proxy");
  }

  @Test
  void every_way_to_a_pooler_is_a_link() {
    assertThat(LinkList.of(plan("pooler: on", "disk: 1GB")))
        .contains(new Link("proxy", "node1", ServicePorts.PROXY_PRIMARY));
    assertThat(plan("route: direct", "pooler: on").writeLinks())
        .contains(new Link(Link.CLIENTS, "node1", ServicePorts.PROXY_PRIMARY));
    assertThat(plan("pooler: on", "route: direct, pooler: off").writeLinks())
        .contains(new Link(Link.CLIENTS, "node1", ServicePorts.POSTGRESQL));
  }

  @Test
  void changes_keep_the_settings_that_they_do_not_name() {
    EnvironmentPlan changed =
        plan(
            "{ security: { access-control: off }, versions: { postgresql: 16 } }",
            "security: on, versions: { etcd: 3.6 }");
    assertThat(changed.security().tls())
        .hasValueSatisfying(tls -> assertThat(tls.accessControl()).isFalse());
    assertThat(changed.images().versions())
        .isEqualTo(new Versions(Optional.of(16), Optional.of("3.6"), Optional.empty()));
    assertThat(plan("security: on", "security: off").security()).isEqualTo(ConnectionSecurity.NONE);
  }

  @Test
  void the_version_of_another_store_is_noted() {
    assertThat(
            plan("versions: { etcd: 3.6 }", "store: { kind: consul }")
                .images()
                .versions()
                .of(StoreKind.CONSUL))
        .isEmpty();
    assertThat(problems.notes()).contains("`versions.etcd` has no effect: the store is Consul");
  }

  @Test
  void a_version_of_patroni_that_does_not_apply_is_noted() {
    plan("versions: { patroni: 3.3.0 }", "replication: { mode: quorum }");

    assertThat(problems.notes())
        .anyMatch(note -> note.startsWith("`versions.patroni` has no effect"))
        .anyMatch(note -> note.contains("quorum mode only since 4.0.0"));
  }

  @Test
  void with_tls_a_node_that_is_up_is_checked_at_most_twice_a_second() {
    EnvironmentPlan plan = plan("security: on", "proxy: { check-interval: 200ms }");
    ProxyPlan proxy = plan.route().proxies().getFirst();

    assertThat(proxy.checkIntervalWhileUp(plan.security())).hasMillis(500);
    assertThat(proxy.checkIntervalWhileUp(ConnectionSecurity.NONE)).hasMillis(200);
    assertThat(proxy.checkIntervalWhileDown()).hasMillis(100);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          agent: { kind: patroni }            | the reference agent on every node
          store: { kind: consul }             | etcd
          replication: { mode: asynchronous } | synchronous or quorum replication
          agent: { configuration: { fast_failover: true, fast_failover_timeout: 30s } } | a `fast_failover_timeout` below `ttl`
          agent: { tags: { node2: { nofailover: true }, node3: { failover_priority: 0 } } } | a standby that may be promoted
          agent: { tags: { node2: { nofailover: yes }, node3: { nofailover: 1 } } } | a standby that may be promoted
          agent: { tags: { node1: { nosync: on }, node2: { nosync: true }, node3: { sync_priority: -1 } } } | a standby that may be synchronous
          postgresql: { parameters: { synchronous_commit: local } } | a `synchronous_commit` that waits for standbys
          """)
  void fast_failover_that_cannot_apply_is_noted(String change, String need) {
    plan(
        "replication: { mode: quorum }\nagent: { configuration: { fast_failover: true } }", change);

    assertThat(problems.notes())
        .filteredOn(note -> note.contains("fast_failover"))
        .containsExactly("`fast_failover` has no effect: it needs " + need);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "50ms | `fast_failover_timeout` is below its minimum, so the agent uses 100 ms",
        "200 | `fast_failover_timeout` has no unit, so it means 200 seconds"
      })
  void a_timeout_that_is_probably_meant_otherwise_is_noted(String timeout, String note) {
    plan(
        "replication: { mode: quorum }",
        "agent: { configuration: { fast_failover: true, fast_failover_timeout: %s } }"
            .formatted(timeout));

    assertThat(problems.notes()).contains(note);
  }

  @Test
  void a_timeout_without_fast_failover_is_noted() {
    plan(
        "replication: { mode: quorum }", "agent: { configuration: { fast_failover_timeout: 1s } }");

    assertThat(problems.notes())
        .contains("`fast_failover_timeout` has no effect without `fast_failover: on`");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          fast_failover: ture           | `fast_failover` is not a switch: ture
          failsafe_mode: [1]            | `failsafe_mode` is not a switch: [1]
          primary_start_timeout: 5m     | `primary_start_timeout` is not a time: 5m
          fast_failover_timeout: 1sec   | `fast_failover_timeout` is not a time: 1sec
          maximum_lag_on_syncnode: much | `maximum_lag_on_syncnode` is not a size: much
          max_timelines_history: ten    | `max_timelines_history` is not a number: ten
          check_timeline: Yes           |
          primary_start_timeout: 5 min  |
          maximum_lag_on_syncnode: -1   |
          """)
  void a_value_that_the_agent_cannot_read_is_refused(String setting, @Nullable String message) {
    EnvironmentReader.read(
        "e", "e.yaml", "agent: { configuration: { %s } }".formatted(setting), problems);

    assertThat(problems.inOrder())
        .extracting(Problem::message)
        .containsExactlyElementsOf(Stream.ofNullable(message).toList());
  }
}
