package dev.ordeal.containers.compose;

import com.github.dockerjava.api.exception.NotFoundException;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.OwnNetwork;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.Waiting;
import dev.ordeal.environment.plan.ComposePlan;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Asks the container engine which images, volumes and networks it has for the copy of a Compose
 * project.
 */
record CopyResources(ContainerEngine engine, ComposePlan compose, JsonNode model)
    implements CopyRequirements.Resources {
  private static final Duration PULL_LIMIT = Duration.ofMinutes(30);

  /** Why an image could not be pulled. A registry may take long to refuse, so it is asked once. */
  private static final Map<String, String> REFUSALS = new ConcurrentHashMap<>();

  @Override
  public boolean hasImage(String image) {
    try {
      engine.client().inspectImageCmd(image).exec();
      return true;
    } catch (NotFoundException e) {
      return false;
    }
  }

  @Override
  public Optional<String> pull(String service) {
    ObjectNode definition = (ObjectNode) model.path("services").path(service).deepCopy();
    String image = definition.path("image").asString("");
    if (REFUSALS.containsKey(image)) {
      return Optional.ofNullable(REFUSALS.get(image));
    }
    try (var _ =
        Waiting.begin("the image %s of service %s to be pulled".formatted(image, service))) {
      ObjectNode project = JsonNodeFactory.instance.objectNode();
      project.putObject("services").set(service, definition.retain("image", "platform"));
      ComposeUp.of(compose, "ordeal", project, () -> {}).pull(PULL_LIMIT, service);
      return Optional.empty();
    } catch (EnvironmentFailed e) {
      return Optional.of(REFUSALS.computeIfAbsent(image, _ -> String.valueOf(e.getMessage())));
    }
  }

  @Override
  public boolean hasVolume(String volume) {
    try {
      engine.client().inspectVolumeCmd(volume).exec();
      return true;
    } catch (NotFoundException e) {
      return false;
    }
  }

  @Override
  public List<String> declaredVolumes(String image) {
    try {
      var configuration = engine.client().inspectImageCmd(image).exec().getConfig();
      var declared = configuration == null ? null : configuration.getVolumes();
      return declared == null ? List.of() : List.copyOf(declared.keySet());
    } catch (NotFoundException e) {
      // Compose pulls or builds it, or reports that it cannot.
      return List.of();
    }
  }

  @Override
  public Map<String, List<String>> networks() {
    Map<String, List<String>> subnets = new TreeMap<>();
    for (var network : engine.client().listNetworksCmd().exec()) {
      subnets.put(network.getName(), OwnNetwork.subnets(network).toList());
    }
    return subnets;
  }
}
