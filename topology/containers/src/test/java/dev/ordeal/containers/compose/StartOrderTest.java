package dev.ordeal.containers.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.containers.compose.StartOrder.State;
import dev.ordeal.environment.compose.Dependencies;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Services start as {@code depends_on} says; only those that members need can block a copy. */
class StartOrderTest {
  private static final Dependencies DEPENDENCIES =
      new Dependencies(
          JsonMapper.shared()
              .readTree(
                  """
                  {"services": {
                    "db": {"depends_on": {
                      "setup": {"condition": "service_completed_successfully"},
                      "etcd": {"condition": "service_healthy"},
                      "gone": {"condition": "service_started", "required": false}}},
                    "graphs": {"depends_on": {"metrics": {"condition": "service_healthy"}}},
                    "alerts": {"depends_on": {"graphs": {"condition": "service_started"}}}}}
                  """));
  private static final State STARTING = new State("running", 0, "starting");

  private final Map<String, State> states = new HashMap<>();
  private final StartOrder order =
      new StartOrder(
          DEPENDENCIES,
          List.of("db", "setup", "etcd", "metrics", "graphs", "alerts"),
          DEPENDENCIES.neededBy(List.of("db")),
          Duration.ofSeconds(60));

  private List<String> startAt(int second) {
    Duration now = Duration.ofSeconds(second);
    List<String> ready = order.next(service -> states.getOrDefault(service, STARTING), now);
    ready.forEach(service -> order.attempted(service, Optional.empty(), now));
    return ready;
  }

  @Test
  void a_service_waits_for_health_and_for_completion() {
    assertThat(startAt(0)).containsExactly("etcd", "metrics", "setup");
    assertThat(startAt(1)).isEmpty();
    assertThat(order.awaited())
        .containsExactly(
            "etcd to become healthy", "metrics to become healthy", "setup to complete");

    states.put("etcd", new State("running", 0, "healthy"));
    states.put("metrics", new State("running", 0, "healthy"));
    assertThat(startAt(2)).containsExactly("graphs");

    states.put("setup", new State("exited", 0, ""));
    assertThat(startAt(3)).containsExactly("alerts", "db");
    assertThat(order.isDone()).isTrue();
    assertThat(order.givenUp()).isEmpty();
  }

  @Test
  void a_failed_dependency_of_a_member_ends_the_start() {
    startAt(0);
    states.put("setup", new State("exited", 2, ""));

    assertThatThrownBy(() -> startAt(1))
        .hasMessage(
            "service `db` cannot start: it depends on `setup`, which exited with exit code 2");
  }

  @Test
  void other_services_are_given_up_with_those_that_depend_on_them() {
    startAt(0);
    states.put("metrics", new State("running", 0, "unhealthy"));
    startAt(1);
    startAt(2);

    assertThat(order.givenUp())
        .containsOnly(
            Map.entry("graphs", "it depends on `metrics`, which is unhealthy"),
            Map.entry("alerts", "it depends on `graphs`, which was not started"));
  }

  @Test
  void only_what_a_member_needs_may_take_long() {
    startAt(0);
    startAt(60);
    assertThat(order.givenUp()).isEmpty();

    startAt(61);
    assertThat(order.givenUp()).containsOnlyKeys("graphs");
    assertThat(order.givenUp().get("graphs")).contains("did not become healthy within");
    assertThat(order.awaited()).containsExactly("etcd to become healthy", "setup to complete");
  }

  @Test
  void a_refusal_of_the_engine_is_fatal_only_for_what_a_member_needs() {
    order.attempted("metrics", Optional.of("no such file"), Duration.ZERO);

    assertThat(order.givenUp()).containsOnlyKeys("metrics");
    assertThatThrownBy(() -> order.attempted("etcd", Optional.of("no such file"), Duration.ZERO))
        .hasMessageContaining("`etcd` cannot start: the engine refused to start it: no such file");
  }
}
