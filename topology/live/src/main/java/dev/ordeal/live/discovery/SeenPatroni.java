package dev.ordeal.live.discovery;

import dev.ordeal.environment.configuration.PatroniModes;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import tools.jackson.databind.JsonNode;

/**
 * What discovery has observed of a running Patroni, or of another agent with its REST API.
 *
 * @param name that of the member
 * @param keyPrefix empty if its configuration has no scope or could not be read
 * @param api empty if its REST API has not answered
 * @param dynamic its dynamic configuration; empty if it has none yet
 */
record SeenPatroni(
    String name,
    Optional<String> keyPrefix,
    SortedMap<String, String> tags,
    Optional<Store> store,
    Optional<Api> api,
    Optional<JsonNode> dynamic) {
  /**
   * Where it is configured to keep its keys.
   *
   * @param section the name of the section of its configuration
   * @param hosts as written, without credentials
   * @param targets those of the hosts that are services of the project
   */
  record Store(String section, List<String> hosts, List<TargetPort> targets) {}

  /**
   * @param state that of the server, as {@code /patroni} reports it
   * @param members the names in {@code /cluster}
   */
  record Api(String version, String state, List<String> members, boolean isReferenceAgent) {}

  /** Whether its cluster replicates from a primary outside of itself. */
  boolean isOfStandbyCluster() {
    return dynamic
        .map(settings -> settings.path("standby_cluster"))
        .filter(source ->
            List.of("host", "port", "restore_command").stream().anyMatch(source::hasNonNull))
        .isPresent();
  }

  /** Whether it is meant to get its WAL from an archive only. */
  boolean doesNotStream() {
    return PatroniModes.isTrue(tags.getOrDefault("nostream", ""));
  }
}
