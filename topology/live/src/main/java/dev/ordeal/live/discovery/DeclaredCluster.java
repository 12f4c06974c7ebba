package dev.ordeal.live.discovery;

import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.names.NodeName;
import java.util.Objects;

/** The members that an environment file names, and where they are reached. */
public record DeclaredCluster(EnvironmentPlan plan, ComposePlan file, Addresses addresses) {
  ComposePlan.Member member(NodeName name) {
    return Objects.requireNonNull(file.members().get(name.value()));
  }
}
