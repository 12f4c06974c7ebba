package dev.ordeal.simulation.agent;

import dev.ordeal.agent.configuration.BadConfiguration;
import dev.ordeal.agent.configuration.ConfigurationReader;
import dev.ordeal.agent.configuration.DynamicReader;
import dev.ordeal.agent.configuration.KnownParameters;
import dev.ordeal.agent.configuration.LocalConfiguration;
import dev.ordeal.agent.cycle.SettingsReader;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.environment.plan.DynamicConfiguration;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.names.NodeName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;

/**
 * The configuration of a simulated node's agent: its file, parsed by the agent's own reader, and
 * the initial value of the key {@code config}. The plan's times apply unchanged, whatever agent it
 * names.
 */
public final class NodeConfiguration implements SettingsReader {
  private static final Map<String, LocalConfiguration> CACHE = new ConcurrentHashMap<>();

  private final LocalConfiguration local;
  private Optional<Key> last = Optional.empty();
  private DynamicReader.Reading reading =
      new DynamicReader.Reading(DynamicSettings.DEFAULTS, List.of(), Map.of());

  private record Key(Map<String, Object> configuration, boolean foreignMembers) {}

  NodeConfiguration(EnvironmentPlan plan, NodeName node) {
    this.local = CACHE.computeIfAbsent(file(plan, node), NodeConfiguration::read);
  }

  private static LocalConfiguration read(String file) {
    try {
      return ConfigurationReader.read(Optional.empty(), Map.of("PATRONI_CONFIGURATION", file));
    } catch (BadConfiguration e) {
      throw new IllegalStateException("invalid configuration of a simulated node: " + e.lines(), e);
    }
  }

  private static String file(EnvironmentPlan plan, NodeName node) {
    Map<String, Object> sections =
        new LinkedHashMap<>(plan.store().kind().agentConfiguration(plan.store().members()));
    sections.put("tags", plan.agent().typedTagsOf(node));
    return """
    scope: %1$s
    name: %2$s
    restapi: { listen: "0.0.0.0:8008", connect_address: "%2$s:8008" }
    %3$s
    bootstrap: { dcs: {} }
    postgresql:
      listen: "0.0.0.0:5432"
      connect_address: "%2$s:5432"
      data_dir: /data
      bin_dir: /usr/bin
      pgpass: /pgpass
      %4$s
      authentication:
        superuser: { username: postgres, password: "1" }
        replication: { username: replicator, password: "2" }
    """
        .formatted(
            plan.name(),
            node,
            new Dump(DumpSettings.builder().setDefaultFlowStyle(FlowStyle.BLOCK).build())
                .dumpToString(sections),
            plan.hasArchive() ? "recovery_conf: { restore_command: wal-archive get %f %p }" : "");
  }

  /** The name of the cluster in the store. */
  static String scope(EnvironmentPlan plan) {
    return plan.name();
  }

  /** The initial value of the key {@code config}. */
  static Map<String, Object> initialConfiguration(EnvironmentPlan plan) {
    return DynamicConfiguration.of(plan, Map.of("max_connections", 200));
  }

  /** Parses the configuration only after a change: the agent calls this in every cycle. */
  @Override
  public DynamicSettings read(Map<String, Object> configuration, boolean foreignMembers) {
    Key key = new Key(configuration, foreignMembers);
    if (!last.equals(Optional.of(key))) {
      reading =
          DynamicReader.read(
              configuration,
              reading.configuration(),
              local,
              foreignMembers,
              KnownParameters.UNCHECKED);
      last = Optional.of(key);
    }
    return reading.settings();
  }

  @Override
  public Map<String, Object> taken(Map<String, Object> configuration) {
    return last.filter(key -> key.configuration().equals(configuration)).isPresent()
        ? reading.configuration()
        : configuration;
  }

  /** Makes what the previous agent of the node has saved the configuration in effect. */
  void startFrom(Map<String, Object> kept) {
    reading = DynamicReader.read(kept, local, false);
  }

  LocalConfiguration local() {
    return local;
  }
}
