package dev.ordeal.environment.compose;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * How the services of a project depend on each other.
 *
 * @param model the project in Compose's normalized form
 */
public record Dependencies(JsonNode model) {
  private static final String SERVICE = "service:";

  /**
   * An entry of {@code depends_on}.
   *
   * @param condition such as {@code service_healthy}
   */
  public record Dependency(String service, String condition, boolean required) {}

  /** What has to start before {@code service}. */
  public List<Dependency> of(String service) {
    return definition(service).path("depends_on").properties().stream()
        .map(entry ->
            new Dependency(
                entry.getKey(),
                entry.getValue().path("condition").asString("service_started"),
                entry.getValue().path("required").asBoolean(true)))
        .toList();
  }

  /** {@code services} with all that they require, directly or not. */
  public Set<String> neededBy(Collection<String> services) {
    Set<String> needed = new HashSet<>();
    services.forEach(service -> addNeeded(service, needed));
    return needed;
  }

  private void addNeeded(String service, Set<String> needed) {
    if (needed.add(service)) {
      Stream.concat(
              of(service).stream().filter(Dependency::required).map(Dependency::service),
              sharedBy(service).stream())
          .forEach(other -> addNeeded(other, needed));
    }
  }

  /** The services whose namespaces or volumes {@code service} uses. */
  List<String> sharedBy(String service) {
    return Stream.concat(
            Stream.of("network_mode", "pid", "ipc", "uts", "cgroup", "userns_mode")
                .flatMap(key -> joined(service, key).stream()),
            definition(service)
                .path("volumes_from")
                .valueStream()
                .map(source -> source.asString().split(":", -1)[0]))
        .toList();
  }

  /** The service in whose network namespace {@code service} runs; usually itself. */
  public String networkOf(String service) {
    return joined(service, "network_mode").map(this::networkOf).orElse(service);
  }

  private Optional<String> joined(String service, String key) {
    return Optional.of(definition(service).path(key).asString(""))
        .filter(mode -> mode.startsWith(SERVICE))
        .map(mode -> mode.substring(SERVICE.length()));
  }

  private JsonNode definition(String service) {
    return model.path("services").path(service);
  }
}
