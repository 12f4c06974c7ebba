package dev.ordeal.containers.compose;

import dev.ordeal.evidence.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Names and builds the images for the copy of a Compose project. Those of the user are only run.
 * Every {@code build} is repeated for each copy, under a name of Ordeal's own: only the builder's
 * cache knows whether an image is up to date.
 */
final class CopyImages {
  private static final String SERVICE = "service:";
  private static final int HASH_DIGITS = 12;

  private final JsonNode model;

  /** The names under which images are built, by their names in the project. */
  private final Map<String, String> built = new HashMap<>();

  CopyImages(JsonNode model) {
    this.model = model;
    for (var service : model.path("services").properties()) {
      JsonNode definition = service.getValue();
      String image = inProject(model, service.getKey());
      if (definition.has("build")) {
        built.putIfAbsent(image, ownName(service.getKey(), definition));
      }
    }
  }

  /** The name that the project itself has for the image of a service. */
  static String inProject(JsonNode model, String service) {
    return model
        .path("services")
        .path(service)
        .path("image")
        .asString(model.path("name").asString("compose") + "-" + service);
  }

  /** Differs between projects, since the context of a build is an absolute path. */
  private static String ownName(String service, JsonNode definition) {
    String recipe = definition.path("build").toString() + definition.path("platform");
    return "ordeal-copy/%s:%s"
        .formatted(
            ("service-" + service)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-")
                .replaceFirst("-$", ""),
            Sha256.of(recipe.getBytes(StandardCharsets.UTF_8)).substring(0, HASH_DIGITS));
  }

  /** Whether the copy builds the image of a service, for it or for another. */
  boolean isBuilt(String service) {
    return built.containsKey(inProject(model, service));
  }

  /** The image that the copy runs for a service. */
  String of(String service) {
    String image = inProject(model, service);
    return built.getOrDefault(image, image);
  }

  /** The services whose images have to be built now, one for each image. */
  List<String> toBuild() {
    Set<String> seen = new HashSet<>();
    return builders().stream().filter(each -> seen.add(of(each))).toList();
  }

  private List<String> builders() {
    return model.path("services").propertyNames().stream()
        .filter(each -> model.path("services").path(each).has("build"))
        .toList();
  }

  /** A project that only builds, under names by which Compose changes no tag of the user's. */
  ObjectNode buildProject() {
    ObjectNode project = JsonNodeFactory.instance.objectNode();
    ObjectNode services = project.putObject("services");
    for (String service : builders()) {
      var copy = (ObjectNode) model.path("services").path(service).deepCopy();
      copy.retain("build", "platform").put("image", of(service));
      services.set(service, copy);
      if (copy.path("build").path("additional_contexts") instanceof ObjectNode contexts) {
        for (var context : contexts.deepCopy().properties()) {
          String source = context.getValue().asString("");
          if (source.startsWith(SERVICE) && !isBuilt(source.substring(SERVICE.length()))) {
            contexts.put(
                context.getKey(), "docker-image://" + of(source.substring(SERVICE.length())));
          }
        }
      }
    }
    if (model.has("secrets")) {
      project.set("secrets", model.path("secrets").deepCopy());
    }
    return project;
  }

  /** Sets the image in the copy of a service. It was pulled or built before. */
  void assign(String service, ObjectNode copy) {
    copy.put("image", of(service)).put("pull_policy", "never").remove("build");
  }
}
