package dev.ordeal.live.kubernetes;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.drill.DrillTarget;
import dev.ordeal.environment.drill.Drillable;
import dev.ordeal.environment.plan.Capabilities;
import dev.ordeal.environment.plan.ClusterForms;
import dev.ordeal.environment.plan.DatabaseUrl;
import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.environment.plan.EnvironmentKind.AllowedFaults;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;

/**
 * A cluster that runs on Kubernetes. It has no commands and no image; see {@link JobSettings}.
 *
 * @param members the names of its pods
 * @param restApi whether Patroni's is readable without TLS
 * @param isObserved whether Ordeal only watches it
 */
public record KubernetesPlan(
    ClusterAddress address,
    Optional<String> systemIdentifier,
    List<String> members,
    DatabaseUrl writes,
    Optional<DatabaseUrl> reads,
    boolean restApi,
    boolean isObserved,
    List<DrillFault> allowed)
    implements Drillable {
  private static final Capabilities CAPABILITIES =
      Capabilities.RUNNING.and(EnumSet.of(Capability.KUBERNETES));

  @Override
  public List<NodeName> nodes() {
    return members.stream().map(NodeName::new).toList();
  }

  @Override
  public Capabilities capabilities() {
    return CAPABILITIES;
  }

  @Override
  public boolean isConfiguredFor(Capability capability, EnvironmentPlan plan) {
    return capability == Capability.SWITCHOVER || Drillable.super.isConfiguredFor(capability, plan);
  }

  @Override
  public Optional<String> clusterName() {
    return Optional.of(address.name());
  }

  @Override
  public boolean takesReads() {
    return reads.isPresent();
  }

  @Override
  public boolean serves(NodeName member, int purpose) {
    return purpose != ServicePorts.REST || restApi;
  }

  @Override
  public Optional<AllowedFaults> allowedFaults() {
    return Optional.of(new AllowedFaults(allowed, PodRisks.POSSIBLE, "kubernetes.faults", false));
  }

  @Override
  public Optional<List<String>> observeArguments() {
    return Optional.of(List.of(address.text())).filter(_ -> isObserved);
  }

  @Override
  public Optional<DrillTarget> target(Path file, Problems problems) {
    return isObserved
        ? problems.none(
            new Position(file.toString(), 1, 1),
            "a drill needs `kubernetes.faults`",
            "write the file with `ordeal adopt " + address.text() + "`")
        : ClusterForms.sectionOfOriginal(file, problems)
            .map(section -> new PodTarget(this, KubernetesForm.settings(file, section)));
  }

  /** The name of the Service for writes. */
  String service() {
    return writes.hosts().getFirst().replaceFirst("[.:].*", "");
  }
}
