package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.DynamicSettings;
import java.util.Map;

/** Computes the effective settings from the key {@code config} and the local configuration. */
public interface SettingsReader {
  /**
   * @param configuration the value of the key; empty if it is absent
   * @param foreignMembers whether another member runs Patroni, whose minimum values then apply
   */
  DynamicSettings read(Map<String, Object> configuration, boolean foreignMembers);

  /**
   * The configuration in effect, to be saved for the next start: invalid values are replaced by the
   * previous ones.
   */
  default Map<String, Object> taken(Map<String, Object> configuration) {
    return configuration;
  }
}
