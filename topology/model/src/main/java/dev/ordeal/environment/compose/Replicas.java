package dev.ordeal.environment.compose;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Makes each container of a scaled service a service of its own: {@code db}, {@code db-2}, {@code
 * db-3}. The name {@code db} still resolves to all of them.
 */
final class Replicas {
  private Replicas() {}

  /** Changes {@code model}. */
  static void expand(JsonNode model) {
    if (!(model.path("services") instanceof ObjectNode services)) {
      return;
    }
    for (String name : List.copyOf(services.propertyNames())) {
      ObjectNode service = services.withObjectProperty(name);
      int count = service.at("/deploy/replicas").asInt(service.path("scale").asInt(1));
      if (count == 1) {
        continue;
      }
      service.remove("scale");
      service.withObjectProperty("deploy").remove("replicas");
      List<String> replicas = new ArrayList<>();
      for (int number = 2; number <= count; number++) {
        String replica = name + "-" + number;
        while (services.has(replica)) {
          replica += "-" + number;
        }
        String container = "%s-%s-%d".formatted(model.path("name").asString(""), name, number);
        services.set(replica, alsoNamed(service.deepCopy(), name).put("container_name", container));
        replicas.add(replica);
      }
      services.forEach(other -> dependOnAll(other, name, replicas));
      if (count == 0) {
        OmittedServices.remove(model, name);
      }
    }
  }

  private static ObjectNode alsoNamed(ObjectNode replica, String name) {
    if (!replica.has("network_mode")) {
      ObjectNode networks = replica.withObjectProperty("networks");
      List<String> joined = List.copyOf(networks.propertyNames());
      for (String network : joined.isEmpty() ? List.of("default") : joined) {
        networks.withObjectProperty(network).withArrayProperty("aliases").add(name);
      }
    }
    return replica;
  }

  private static void dependOnAll(JsonNode other, String name, List<String> replicas) {
    if (other.path("depends_on") instanceof ObjectNode needed && needed.has(name)) {
      replicas.forEach(replica -> needed.set(replica, needed.path(name).deepCopy()));
    }
  }
}
