package dev.ordeal.simulation.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.environment.plan.DynamicConfiguration;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.environment.plan.FastFailoverSetting;
import dev.ordeal.yaml.Problems;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class NodeConfigurationTest {
  /** The checks must judge a takeover by the timeout that the agent uses. */
  @ParameterizedTest
  @CsvSource({
    "true,",
    "on, 250ms",
    "yes, 2",
    "1, 0.5",
    "True, 0",
    "true, 10ms",
    "true, 1min",
    "true, soon",
    "off, 1s",
    "0,"
  })
  void the_harness_reads_fast_failover_as_the_agent_does(String setting, @Nullable String timeout) {
    Map<String, String> written = new TreeMap<>(Map.of(FastFailoverSetting.NAME, setting));
    Optional.ofNullable(timeout).ifPresent(text -> written.put(FastFailoverSetting.TIMEOUT, text));
    Map<String, Object> key = new TreeMap<>();
    written.forEach((name, value) -> key.put(name, DynamicConfiguration.scalar(value)));
    EnvironmentPlan plan =
        EnvironmentReader.read("e", "e.yaml", "nodes: 3", new Problems()).orElseThrow();

    DynamicSettings agent = new NodeConfiguration(plan, plan.nodes().getFirst()).read(key, false);

    assertThat(FastFailoverSetting.timeout(written)).isEqualTo(agent.failover().fastTimeout());
  }

  @ParameterizedTest
  @ValueSource(strings = {"north, nofailover: true", "rack [7", "[7", "a: b", "%s # c"})
  void the_value_of_a_tag_stays_text(String value) {
    String text = "agent: {tags: {node1: {site: '%s'}}}".formatted(value);
    EnvironmentPlan plan =
        EnvironmentReader.read("e", "e.yaml", text, new Problems()).orElseThrow();

    assertThat(new NodeConfiguration(plan, plan.nodes().getFirst()).local().tags().written())
        .isEqualTo(Map.of("site", value));
  }

  @Test
  void an_invalid_value_keeps_the_previous_one() {
    EnvironmentPlan plan =
        EnvironmentReader.read("e", "e.yaml", "nodes: 3", new Problems()).orElseThrow();
    var node = new NodeConfiguration(plan, plan.nodes().getFirst());
    node.read(Map.of(FastFailoverSetting.NAME, true), false);

    Map<String, Object> invalid = Map.of(FastFailoverSetting.NAME, "maybe");

    assertThat(node.read(invalid, false).failover().fastTimeout()).isPresent();

    var restarted = new NodeConfiguration(plan, plan.nodes().getFirst());
    restarted.startFrom(node.taken(invalid));
    assertThat(restarted.read(invalid, false).failover().fastTimeout()).isPresent();
  }
}
