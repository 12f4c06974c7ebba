package dev.ordeal.containers;

import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.Images;
import java.util.List;
import java.util.Set;

/**
 * The image of a node under the reference agent: {@code docker/reference-image} builds it from the
 * classes of this checkout, so that trials run the agent as it was built last; outside a checkout,
 * from the agent that came with the artifacts.
 */
public final class ReferenceImage {
  private static final InstallationScript SCRIPT = new InstallationScript("docker/reference-image");

  private static boolean built;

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
   * @throws dev.ordeal.environment.EnvironmentFailed when it cannot be built, with the reason
   */
  static synchronized void buildIfNeeded(Set<AgentPlan.Kind> agents, Images images) {
    if (agents.contains(AgentPlan.Kind.REFERENCE) && !built && isBuiltByRuns(images)) {
      SCRIPT.run("the image " + images.reference(), List.of());
      built = true;
    }
  }
}
