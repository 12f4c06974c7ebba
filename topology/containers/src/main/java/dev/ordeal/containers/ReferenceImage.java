package dev.ordeal.containers;

import com.github.dockerjava.api.model.ContainerConfig;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.Images;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The image of a node under the reference agent: {@code docker/reference-image} builds it from the
 * classes of this checkout, so that trials run the agent as it was built last; outside a checkout,
 * from the agent that came with the artifacts.
 */
public final class ReferenceImage {
  private static final InstallationScript SCRIPT = new InstallationScript("docker/reference-image");

  /** The checksum of the inputs of the image that this process uses. */
  private static Optional<String> built = Optional.empty();

  private ReferenceImage() {}

  /**
   * Whether runs build a missing or stale image: the user has not configured another one, and the
   * installation has the script.
   */
  public static boolean isBuiltByRuns(Images images) {
    return !images.hasCustomReference() && SCRIPT.exists();
  }

  /**
   * Builds the image at most once per process, and never one that the user has configured.
   *
   * @throws EnvironmentFailed when it cannot be built, or another build has replaced it since
   */
  static synchronized void buildIfNeeded(Set<AgentPlan.Kind> agents, Images images) {
    if (!agents.contains(AgentPlan.Kind.REFERENCE) || !isBuiltByRuns(images)) {
      return;
    }
    String image = images.reference();
    if (built.isEmpty()) {
      SCRIPT.run("the image " + image, List.of());
      built = Optional.of(inputs(image));
    } else if (!built.get().equals(inputs(image))) {
      throw new EnvironmentFailed(
          "another build of Ordeal has replaced the image %s; run this command again"
              .formatted(image));
    }
  }

  private static String inputs(String image) {
    return Optional.ofNullable(
            ContainerEngine.connect().client().inspectImageCmd(image).exec().getConfig())
        .map(ContainerConfig::getLabels)
        .map(labels -> labels.get("dev.ordeal.inputs"))
        .orElse("");
  }
}
