package dev.ordeal.agent.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.Impairment;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.SynchronousMode;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Read-only requests and their exact responses, over a connection. */
class StatusTest {
  private RestFixture rest;

  @BeforeEach
  void start() throws IOException {
    rest = RestFixture.open();
  }

  @AfterEach
  void stop() {
    rest.close();
  }

  private static final String LEADER =
      "{\"state\":\"running\",\"postmaster_start_time\":\"2026-11-24 16:31:12.763918+00:00\","
          + "\"role\":\"primary\",\"server_version\":150018,"
          + "\"xlog\":{\"location\":67126024},\"timeline\":3,"
          + "\"replication\":[{\"usename\":\"replicator\",\"application_name\":\"node2\","
          + "\"client_addr\":\"10.0.0.2\",\"state\":\"streaming\",\"sync_state\":\"async\","
          + "\"sync_priority\":0}],\"dcs_last_seen\":1795571999,"
          + "\"database_system_identifier\":\"7440000000000000001\","
          + "\"patroni\":{\"version\":\"4.1.6\",\"scope\":\"demo\",\"name\":\"node1\"}}";

  @Test
  void the_status_of_the_leader() throws IOException {
    for (String target : new String[] {"/patroni", "/", "/primary", "/leader?lag=0"}) {
      Wire answer = rest.get(target);
      assertThat(answer.code()).isEqualTo(200);
      assertThat(answer.headers()).containsEntry("content-type", "application/json");
      assertThat(answer.body()).isEqualTo(LEADER);
    }
    for (String target : new String[] {"/replica", "/nothing/of/the/kind"}) {
      Wire answer = rest.get(target);
      assertThat(answer.code()).isEqualTo(503);
      assertThat(answer.headers()).containsEntry("content-type", "application/json");
      assertThat(answer.body()).isEqualTo(LEADER);
    }
  }

  @Test
  void a_server_that_is_down_is_not_queried() throws IOException {
    rest.requests.snapshot =
        Nodes.replica()
            .with(node -> {
              node.state = ServerState.STOPPED;
              node.serverRole = Optional.empty();
            })
            .snapshot();
    assertThat(rest.get("/patroni").body())
        .startsWith("{\"state\":\"stopped\",\"role\":\"replica\"");
    assertThat(rest.get("/replica?lag=1MB").code()).isEqualTo(503);
    assertThat(rest.requests.queries).hasValue(0);
  }

  @Test
  void the_check_of_a_proxy_returns_a_status_line_without_a_server_query() throws IOException {
    for (String method : new String[] {"OPTIONS", "HEAD"}) {
      Wire up = Wire.get(rest.address(), method, "/primary");
      assertThat(up.code()).isEqualTo(200);
      assertThat(up.body()).isEmpty();
      assertThat(Wire.get(rest.address(), method, "/replica").code()).isEqualTo(503);
      assertThat(Wire.get(rest.address(), method, "/liveness").code()).isEqualTo(200);
    }
    assertThat(rest.requests.queries).hasValue(0);
  }

  @Test
  void the_route_that_elections_use_asks_for_the_current_status() throws IOException {
    rest.get("/primary");
    assertThat(rest.requests.currentQueries).hasValue(0);
    rest.get("/patroni");
    assertThat(rest.requests.currentQueries).hasValue(1);
  }

  @Test
  void a_lag_limit_queries_the_server() throws IOException {
    rest.requests.snapshot = Nodes.replica().snapshot();
    rest.requests.server = Optional.of(Nodes.replicaStatus(1_048_577));
    assertThat(Wire.get(rest.address(), "OPTIONS", "/replica?lag=1MB").code()).isEqualTo(503);
    assertThat(Wire.get(rest.address(), "OPTIONS", "/replica?lag=2MB").code()).isEqualTo(200);
    assertThat(Wire.get(rest.address(), "OPTIONS", "/replica").code()).isEqualTo(200);
    assertThat(rest.requests.queries).hasValue(2);
  }

  @Test
  void liveness_and_readiness_have_no_body() throws IOException {
    for (String target : new String[] {"/liveness", "/readiness"}) {
      Wire answer = rest.get(target);
      assertThat(answer.code()).isEqualTo(200);
      assertThat(answer.body()).isEmpty();
    }
  }

  @Test
  void status_alone_of_what_is_no_health_check() throws IOException {
    for (String target : new String[] {"/patroni", "/cluster", "/history", "/config", "/metrics"}) {
      Wire head = Wire.get(rest.address(), "HEAD", target);
      assertThat(head.code()).as(target).isEqualTo(200);
      assertThat(head.body()).isEmpty();
    }
    assertThat(Wire.get(rest.address(), "HEAD", "/failsafe").code()).isEqualTo(502);
  }

  @Test
  void the_cluster() throws IOException {
    Wire answer = rest.get("/cluster");
    assertThat(answer.code()).isEqualTo(200);
    assertThat(answer.headers()).containsEntry("content-type", "application/json");
    assertThat(answer.body())
        .startsWith("{\"members\":[{\"name\":\"node1\",\"role\":\"leader\",\"state\":\"running\"")
        .endsWith("],\"scope\":\"demo\"}");
  }

  @Test
  void the_history() throws IOException {
    assertThat(rest.get("/history").body()).startsWith("[[1,25000000,\"no recovery target");
    rest.requests.snapshot = Nodes.leader().with(node -> node.store = Optional.empty()).snapshot();
    assertThat(rest.get("/history")).extracting(Wire::code, Wire::body).containsExactly(200, "[]");
  }

  @Test
  void the_metrics() throws IOException {
    Wire answer = rest.get("/metrics");
    assertThat(answer.code()).isEqualTo(200);
    assertThat(answer.headers()).containsEntry("content-type", "text/plain");
    assertThat(answer.body()).contains("\npatroni_primary{scope=\"demo\",name=\"node1\"} 1\n");
  }

  @Test
  void the_members_of_failsafe_mode() throws IOException {
    Wire off = rest.get("/failsafe");
    assertThat(off.code()).isEqualTo(502);
    assertThat(off.body()).contains("<h1>502 Bad Gateway</h1>");
    rest.requests.snapshot =
        Nodes.leader()
            .with(node -> node.settings = Nodes.settings(false, SynchronousMode.OFF, true, false))
            .snapshot();
    assertThat(rest.get("/failsafe")).extracting(Wire::code, Wire::body).containsExactly(200, "{}");
  }

  /** With a successor it steps down; without one, the proxy has no better place for clients. */
  @Test
  void an_impaired_primary_says_why_and_passes_its_checks_while_it_leads() throws IOException {
    var fault = new Impairment(Impairment.Kind.FAULT, "why");
    rest.requests.impairment = Optional.of(fault);
    assertThat(rest.get("/patroni").body())
        .contains("\"impairment\":{\"reason\":\"why\",\"prevents_service\":true}");
    assertThat(rest.get("/primary").code()).isEqualTo(200);
    rest.requests.impairment = Optional.of(fault.lasting(Duration.ofSeconds(30)));
    assertThat(rest.get("/primary").code()).isEqualTo(200);
    assertThat(rest.get("/leader").code()).isEqualTo(200);
  }
}
