package dev.ordeal.environment.plan;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Patroni's dynamic configuration for a plan: the key {@code config} in the store. */
public final class DynamicConfiguration {
  /** Patroni takes the permanent slots from the first of these keys that has any. */
  public static final List<String> SLOT_KEYS =
      List.of("permanent_replication_slots", "permanent_slots", "slots");

  private DynamicConfiguration() {}

  /** The permanent slots by name. */
  public static JsonNode slots(EnvironmentPlan plan) {
    JsonNode all = JsonMapper.shared().valueToTree(of(plan, Map.of()));
    return SLOT_KEYS.stream()
        .map(all::path)
        .filter(slots -> !slots.isEmpty())
        .findFirst()
        .orElse(all.path("slots"));
  }

  /**
   * As nested maps of scalars, ready for JSON or YAML.
   *
   * @param defaults the PostgreSQL parameters that apply unless the plan sets them
   */
  public static Map<String, Object> of(EnvironmentPlan plan, Map<String, Object> defaults) {
    Map<String, Object> configuration = new LinkedHashMap<>();
    AgentPlan agent = plan.agent();
    configuration.put("ttl", seconds(agent.timeToLive()));
    configuration.put("loop_wait", seconds(agent.loopWait()));
    configuration.put("retry_timeout", seconds(agent.retryTimeout()));
    putReplication(configuration, plan.replication());
    agent.configuration().forEach((key, value) -> configuration.put(key, scalar(value)));
    Map<String, Object> postgresql = new LinkedHashMap<>();
    postgresql.put("use_pg_rewind", true);
    postgresql.put("use_slots", true);
    if (configuration.get("postgresql") instanceof Map<?, ?> own) {
      own.forEach((key, value) -> postgresql.put(String.valueOf(key), value));
    }
    Map<String, Object> parameters = new LinkedHashMap<>(defaults);
    parameters.putAll(plan.parameters());
    postgresql.put("parameters", parameters);
    configuration.put("postgresql", postgresql);
    return configuration;
  }

  /** Whole seconds where possible: Patroni accepts no fractions. */
  private static Number seconds(Duration time) {
    if (time.toMillis() % 1000 == 0) {
      return time.toSeconds();
    }
    return time.toMillis() / 1000.0;
  }

  private static void putReplication(Map<String, Object> configuration, Replication replication) {
    configuration.put("maximum_lag_on_failover", replication.maximumLagOnFailoverBytes());
    switch (replication.mode()) {
      case ASYNCHRONOUS -> configuration.put("synchronous_mode", false);
      case SYNCHRONOUS -> configuration.put("synchronous_mode", true);
      case STRICT -> {
        configuration.put("synchronous_mode", true);
        configuration.put("synchronous_mode_strict", true);
      }
      case QUORUM -> configuration.put("synchronous_mode", "quorum");
    }
    if (replication.mode() != Replication.Mode.ASYNCHRONOUS) {
      configuration.put("synchronous_node_count", replication.synchronousStandbys());
    }
  }

  /** The scalar as YAML reads it: {@code 300} is a number, {@code true} a boolean. */
  public static Object scalar(String value) {
    Object loaded = new Load(LoadSettings.builder().build()).loadFromString(value);
    return loaded == null ? value : loaded;
  }
}
