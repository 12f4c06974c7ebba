package dev.ordeal.environment;

import dev.ordeal.names.NodeName;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads the agents' key {@code sync}. */
public final class SyncKey {
  private SyncKey() {}

  /**
   * The synchronous standbys that it names; empty if it is unreadable.
   *
   * @param value empty if there is no such key
   */
  public static Optional<List<NodeName>> standbys(Optional<String> value) {
    try {
      JsonNode standbys = JsonMapper.shared().readTree(value.orElse("{}")).get("sync_standby");
      if (standbys == null || standbys.isNull() || standbys.asString().isEmpty()) {
        return Optional.of(List.of());
      }
      List<String> names = List.of(standbys.asString().split(",", -1));
      return names.stream().allMatch(NodeName::isValid)
          ? Optional.of(names.stream().map(NodeName::new).toList())
          : Optional.empty();
    } catch (JacksonException e) {
      return Optional.empty();
    }
  }
}
