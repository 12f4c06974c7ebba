package dev.ordeal.containers;

import dev.ordeal.containers.compose.ComposeEnvironment;
import dev.ordeal.containers.engine.MemberReach;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.EnvironmentKind;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.Images;
import dev.ordeal.environment.plan.RunningCluster;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.world.World;

/** Chooses what runs a plan in containers. */
public final class Environments {
  private Environments() {}

  /**
   * A copy of the plan's compose file, or an environment that Ordeal builds itself.
   *
   * @throws EnvironmentFailed when no engine answers, or when its containers cannot be reached
   * @throws UnsupportedProject for a running cluster, whose environment only its drill provides
   */
  public static Environment of(EnvironmentPlan plan, World world) {
    return switch (plan.kind()) {
      case EnvironmentKind.Built _ -> {
        MemberReach.require(plan.images().toxiproxy());
        yield new ContainerEnvironment(plan, world);
      }
      case ComposePlan _ -> {
        MemberReach.require(plan.images().toxiproxy());
        yield new ComposeEnvironment(plan, world);
      }
      case RunningCluster _ ->
          throw new UnsupportedProject(
              "`%s` is a cluster that already runs; use run, trials, assess or certify with --confirm"
                  .formatted(plan.name()));
    };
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
