package dev.ordeal.environment.fault;

import dev.ordeal.names.NodeName;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Changes the local configuration of an agent.
 *
 * @param settings the top-level keys of {@code patroni.yml}, with their values as YAML
 */
public record ConfigureAgent(NodeName node, SortedMap<String, String> settings)
    implements Fault.OnNode {
  public ConfigureAgent {
    settings = new TreeMap<>(settings);
  }

  @Override
  public FaultType type() {
    return FaultType.CONFIGURE_AGENT;
  }
}
