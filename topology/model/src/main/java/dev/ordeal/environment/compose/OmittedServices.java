package dev.ordeal.environment.compose;

import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Takes whole services out of a project. */
final class OmittedServices {
  private OmittedServices() {}

  /**
   * A service's dependence on this machine, which a copy does not grant.
   *
   * @param key its place in the service
   * @param mayWork whether a member of the cluster could work without it
   */
  record Need(String key, String description, boolean mayWork) {}

  /**
   * @param service as the user's project has it
   */
  static Optional<Need> needOfMachine(JsonNode service) {
    if (service.path("network_mode").asString("").equals("host")) {
      return Optional.of(new Need("network_mode", "the network of this machine", false));
    }
    if (service.path("pid").asString("").equals("host")) {
      return Optional.of(new Need("pid", "the processes of this machine", true));
    }
    String engine = "the socket of the container engine";
    if (service.path("use_api_socket").asBoolean(false)) {
      return Optional.of(new Need("use_api_socket", engine, true));
    }
    return service
        .path("volumes")
        .valueStream()
        .filter(mount -> mount.path("source").asString("").matches(".*/(docker|podman)\\.sock"))
        .findFirst()
        .map(_ -> new Need("volumes", engine, true));
  }

  /** Removes a service. Others no longer wait for it, and those that run its image build that. */
  static void remove(JsonNode model, String name) {
    var services = (ObjectNode) model.path("services");
    JsonNode removed = services.remove(name);
    for (String each : List.copyOf(services.propertyNames())) {
      ObjectNode other = services.withObjectProperty(each);
      if (other.path("depends_on") instanceof ObjectNode needed) {
        needed.remove(name);
      }
      if (removed.has("build")
          && !other.has("build")
          && removed.has("image")
          && removed.path("image").equals(other.path("image"))) {
        other.set("build", removed.path("build").deepCopy());
      }
    }
  }
}
