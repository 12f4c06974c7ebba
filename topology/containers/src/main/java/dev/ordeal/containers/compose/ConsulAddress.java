package dev.ordeal.containers.compose;

import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sets the address that a Consul agent advertises in the copy of a Compose project. By default
 * Consul looks for a private one, and exits on an engine whose networks are in 198.18.0.0/15, as
 * are those of the engine that {@code docker/setup} starts.
 */
final class ConsulAddress {
  private static final Pattern IMAGE = Pattern.compile("(.*/)?consul([:@][^/]*)?");
  private static final Pattern IN_SCRIPT = Pattern.compile("\\bconsul +agent\\b");

  /** Such an agent advertises the loopback address. */
  private static final Pattern LOCAL = Pattern.compile("-dev\\b|-bind[= ]127\\.");

  private ConsulAddress() {}

  /**
   * Changes {@code service} if it starts an agent; an option of the project comes later, and wins.
   *
   * @param image its image in the project
   * @param addresses its own; with several Consul needs a setting under Compose too
   */
  static void advertise(ObjectNode service, String image, Collection<String> addresses) {
    List<JsonNode> lines = List.of(service.path("entrypoint"), service.path("command"));
    List<String> words =
        lines.stream().flatMap(JsonNode::valueStream).map(JsonNode::asString).toList();
    if (addresses.size() != 1 || LOCAL.matcher(String.join(" ", words)).find()) {
      return;
    }
    String option = "-advertise=" + addresses.iterator().next();
    boolean isOwnImage = IMAGE.matcher(image).matches();
    boolean runsConsul =
        isOwnImage || words.stream().anyMatch(word -> word.matches("(.*/)?consul"));
    for (JsonNode line : lines) {
      if (line instanceof ArrayNode array) {
        for (int i = array.size() - 1; i >= 0; i--) {
          String word = array.get(i).asString();
          if (runsConsul && word.equals("agent")) {
            array.insert(i + 1, option);
          } else {
            array.set(i, IN_SCRIPT.matcher(word).replaceAll("$0 " + option));
          }
        }
      }
    }
    // The entry points of HashiCorp's and Bitnami's images read this.
    if (isOwnImage
        && words.isEmpty()
        && !service.path("environment").has("CONSUL_BIND_INTERFACE")) {
      service.withObjectProperty("environment").put("CONSUL_BIND_INTERFACE", "eth0");
    }
  }
}
