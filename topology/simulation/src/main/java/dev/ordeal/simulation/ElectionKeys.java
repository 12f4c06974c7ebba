package dev.ordeal.simulation;

import dev.ordeal.environment.SyncKey;
import dev.ordeal.environment.plan.DynamicConfiguration;
import dev.ordeal.evidence.ElectionFacts;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.agent.SimulatedAgent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** Reads the keys that an election depends on, without the agent's parser and without a request. */
final class ElectionKeys {
  private static final long DEFAULT_MAXIMUM_LAG = 1 << 20;

  private final SimulatedCluster cluster;
  private JsonNode configuration;

  ElectionKeys(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.configuration =
        JsonMapper.shared().valueToTree(DynamicConfiguration.of(cluster.plan(), Map.of()));
  }

  /** The last valid ones. */
  ElectionFacts.Settings settings() {
    JsonNode stored = json("config");
    configuration = stored.isObject() ? stored : configuration;
    return new ElectionFacts.Settings(
        isOn("pause"),
        configuration.path("standby_cluster").isObject(),
        isOn("synchronous_mode"),
        isOn("synchronous_mode_strict"),
        isOn("check_timeline"),
        configuration.path("maximum_lag_on_failover").asLong(DEFAULT_MAXIMUM_LAG));
  }

  /** Empty if the store has no leader. */
  Optional<ElectionFacts.Keys> keys() {
    if (!cluster.store().hasLeader()) {
      return Optional.empty();
    }
    JsonNode sync = json("sync");
    JsonNode position = json("status").path("optime");
    return Optional.of(
        new ElectionFacts.Keys(
            sync.path("leader").stringValueOpt(),
            SyncKey.standbys(text("sync")).orElse(List.of()).stream().map(NodeName::value).toList(),
            sync.path("quorum").asInt(0),
            Optional.of(position).filter(JsonNode::isIntegralNumber).map(JsonNode::asLong),
            isOn("failsafe_mode") ? List.copyOf(json("failsafe").propertyNames()) : List.of()));
  }

  private boolean isOn(String setting) {
    return configuration.path(setting).asString("").matches("(?i)true|on|yes|1|quorum");
  }

  private Optional<String> text(String key) {
    return cluster.store().valueAtLeader(SimulatedAgent.prefix(cluster.plan()) + key);
  }

  private JsonNode json(String key) {
    try {
      return JsonMapper.shared().readTree(text(key).orElse(""));
    } catch (JacksonException invalid) {
      return MissingNode.getInstance();
    }
  }
}
