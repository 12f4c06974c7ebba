package dev.ordeal.containers;

import dev.ordeal.containers.compose.ComposeEnvironment;
import dev.ordeal.containers.engine.MemberReach;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.plan.EnvironmentKind;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.Images;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.live.existing.ExistingEnvironment;
import dev.ordeal.world.World;

/** Chooses what runs a plan in containers. */
public final class Environments {
  private Environments() {}

  /**
   * A copy of the plan's compose file, or an environment that Ordeal builds itself.
   *
   * @throws EnvironmentFailed when no engine answers, or when its containers cannot be reached
   */
  public static Environment of(EnvironmentPlan plan, World world) {
    if (plan.kind() == EnvironmentKind.EXISTING) {
      return ExistingEnvironment.drilled(plan, world);
    }
    MemberReach.require(plan.images().toxiproxy());
    return plan.kind() == EnvironmentKind.COPY
        ? new ComposeEnvironment(plan, world)
        : new ContainerEnvironment(plan, world);
  }

  /**
   * Finds out, once per process, whether an environment could be used from here.
   *
   * @throws EnvironmentFailed when no engine answers, or when its containers cannot be reached
   */
  public static void requireReach() {
    MemberReach.require(Images.configured().toxiproxy());
  }

  /**
   * The same, but tries it out where it is only likely, as with Podman without root. Needs the
   * images.
   */
  public static void tryReach() {
    MemberReach.findSurely(Images.configured().toxiproxy());
    requireReach();
  }
}
