package dev.ordeal.containers.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.containers.addresses.Subnet;
import dev.ordeal.environment.plan.ClientRoute;
import dev.ordeal.environment.plan.DynamicConfiguration;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.Plans;
import dev.ordeal.environment.plan.PoolerPlan;
import dev.ordeal.environment.plan.ProxyOptions;
import dev.ordeal.environment.plan.ProxyPlan;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

class ConfigurationTest {
  private static final EnvironmentPlan PLAN = Plans.threeNodesSynchronous();

  @Test
  void the_dynamic_configuration_uses_patronis_keys() {
    assertThat(PatroniConfiguration.dynamic(PLAN))
        .containsEntry("ttl", 20L)
        .containsEntry("loop_wait", 1L)
        .containsEntry("synchronous_mode", true)
        .containsEntry("synchronous_node_count", 1);
  }

  @Test
  void scalars_keep_their_types() {
    assertThat(DynamicConfiguration.scalar("300")).isEqualTo(300);
    assertThat(DynamicConfiguration.scalar("true")).isEqualTo(true);
    assertThat(DynamicConfiguration.scalar("quorum")).isEqualTo("quorum");
  }

  @Test
  void patroni_gets_member_names_and_no_password() {
    String yaml =
        PatroniConfiguration.of(PLAN, new NodeName("node2"), Subnet.all().getFirst(), Map.of());
    Object loaded = new Load(LoadSettings.builder().build()).loadFromString(yaml);
    assertThat(loaded)
        .asInstanceOf(org.assertj.core.api.InstanceOfAssertFactories.MAP)
        .containsEntry("name", "node2")
        .containsEntry("etcd3", Map.of("hosts", List.of("etcd1:2379", "etcd2:2379", "etcd3:2379")));
    assertThat(yaml).doesNotContain("password");
  }

  @Test
  void haproxy_checks_agents_by_http_or_servers_by_tcp() {
    String template = Home.haproxyTemplate();
    String byHttp = haproxy(template, PLAN);
    assertThat(byHttp)
        .containsPattern("server node1 ipv4@node1:5432 check port 8008 .*tcp-ut 5000ms\n")
        .contains("http-check send meth OPTIONS uri /primary hdr Ordeal-Patience 800ms")
        .contains(
            "inter 1000ms fastinter 500ms downinter 500ms fall 2 rise 1 on-marked-down"
                + " shutdown-sessions");
    String byTcp = haproxy(template, withCheck(ProxyPlan.Check.TCP));
    assertThat(byTcp)
        .contains("server node1 ipv4@node1:5432 check\n")
        .doesNotContain("httpchk", "http-check")
        .doesNotContain("shutdown-sessions");
  }

  @Test
  void checks_that_the_agent_keeps_open_follow_closely() {
    EnvironmentPlan mixed =
        Plans.read("mixed", "nodes: 2\nagent: { kind: reference, except: { node2: patroni } }\n");
    assertThat(haproxy(Home.haproxyTemplate(), mixed))
        .contains(
            "server node1 ipv4@node1:5432 check port 8008 downinter 50ms tcp-ut 5000ms\n",
            "server node2 ipv4@node2:5432 check port 8008 tcp-ut 5000ms\n");
  }

  @Test
  void a_template_with_an_unknown_name_is_refused() {
    assertThatThrownBy(() -> haproxy("bind ${PORT}", PLAN)).hasMessageContaining("${PORT}");
  }

  private static String haproxy(String template, EnvironmentPlan plan) {
    return HaproxyConfiguration.of(
        template, plan, plan.route().proxies().getFirst(), "198.18.64.2");
  }

  private static EnvironmentPlan withCheck(ProxyPlan.Check check) {
    ProxyPlan proxy =
        new ProxyPlan(
            PLAN.route().proxies().getFirst().name(),
            ProxyPlan.Balance.SOURCE,
            check,
            Duration.ofSeconds(1),
            2,
            1,
            false,
            0,
            ProxyPlan.CheckTimes.USUAL,
            ProxyPlan.Connections.USUAL,
            Optional.empty(),
            ProxyOptions.USUAL);
    return PLAN.withRoute(ClientRoute.through(List.of(proxy)));
  }

  @Test
  void pgbouncer_retries_a_login_as_it_does_by_default() {
    assertThat(
            PoolerConfiguration.of(
                new PoolerPlan(PoolerPlan.Mode.TRANSACTION, 20, false), PLAN.security()))
        .contains("server_login_retry = 15.0\n");
  }

  @Test
  void pgbouncer_gets_the_connect_timeout_of_the_file() {
    EnvironmentPlan plan = Plans.read("pooled", "nodes: 2\npooler: { connect-timeout: 2500ms }\n");
    assertThat(PoolerConfiguration.of(plan.pooler().orElseThrow(), plan.security()))
        .contains("server_connect_timeout = 2.5\n");
  }
}
