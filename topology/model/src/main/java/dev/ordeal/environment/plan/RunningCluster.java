package dev.ordeal.environment.plan;

import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import java.util.List;
import java.util.Optional;

/**
 * A cluster that already runs, and has its own users. Each place where one can run implements this
 * in its own package, and registers a {@link ClusterForm}.
 *
 * <p>An implementation is a record without commands or secrets: certificates publish it, and no
 * copy of a plan may be able to cause a fault.
 */
public non-sealed interface RunningCluster extends EnvironmentKind {

  /** The world of its runs. */
  String WORLD = "existing";

  List<NodeName> nodes();

  /** Whether clients have a route to the replicas. */
  boolean takesReads();

  @Override
  Optional<AllowedFaults> allowedFaults();

  @Override
  default Capabilities capabilities() {
    return Capabilities.RUNNING;
  }

  /** Its route and its store are not members, and so are not in the common part of the plan. */
  @Override
  default boolean isConfiguredFor(Capability capability, EnvironmentPlan plan) {
    return switch (capability) {
      case NO_OUTSIDE_STORE, ROUTED_READS -> true;
      case READ_PORT -> takesReads();
      case RESTORE -> restoresBackups();
      default -> EnvironmentKind.super.isConfiguredFor(capability, plan);
    };
  }

  @Override
  default String world() {
    return WORLD;
  }

  /** Whether its file has a command that restores a backup. */
  default boolean restoresBackups() {
    return false;
  }
}
