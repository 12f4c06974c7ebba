package dev.ordeal.live.existing;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.drill.DrillTarget;
import dev.ordeal.environment.drill.Drillable;
import dev.ordeal.environment.plan.ClusterForms;
import dev.ordeal.environment.plan.DatabaseUrl;
import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Problems;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * A cluster that already runs on hosts. It has no commands, so that no copy of a plan can cause a
 * fault; see {@link DrillCommands}.
 *
 * @param cluster its name; empty if it is only observed
 * @param members none if only the route is known
 * @param restored the server that the user's command restores a backup to
 */
public record ExistingPlan(
    Optional<String> cluster,
    Optional<String> systemIdentifier,
    DatabaseUrl writes,
    Optional<DatabaseUrl> reads,
    SortedMap<String, MemberEndpoints> members,
    List<DrillFault> allowed,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<DatabaseUrl> restored)
    implements Drillable {
  /** Stands for whichever server the route leads to, if no member is known. */
  public static final NodeName ANY_SERVER = new NodeName("database");

  public MemberEndpoints member(NodeName node) {
    return Objects.requireNonNull(members.get(node.value()));
  }

  @Override
  public List<NodeName> nodes() {
    return members.isEmpty()
        ? List.of(ANY_SERVER)
        : members.keySet().stream().map(NodeName::new).toList();
  }

  @Override
  public boolean knowsNodes() {
    return !members.isEmpty();
  }

  @Override
  public boolean takesReads() {
    return reads.isPresent();
  }

  @Override
  public boolean serves(NodeName member, int purpose) {
    return purpose != ServicePorts.REST
        || (knowsNodes() && members.values().stream().allMatch(each -> each.restApi().isPresent()));
  }

  @Override
  public Optional<AllowedFaults> allowedFaults() {
    return Optional.of(
        new AllowedFaults(allowed, DrillFault.ON_HOSTS, "existing.faults", routesToMember()));
  }

  @Override
  public boolean restoresBackups() {
    return restored.isPresent();
  }

  boolean routesToMember() {
    return members.values().stream()
        .map(MemberEndpoints::postgresql)
        .anyMatch(writes.hosts()::contains);
  }

  @Override
  public Optional<List<String>> observeArguments() {
    return cluster.isPresent()
        ? Optional.empty()
        : Optional.of(
            Stream.concat(
                    Stream.of(writes.toString()),
                    members.values().stream().map(member -> "--node=" + member.postgresql()))
                .toList());
  }

  @Override
  public Optional<DrillTarget> target(Path file, Problems problems) {
    return cluster.isEmpty() || members.isEmpty()
        ? DrillTarget.undeclared(file, problems)
        : ClusterForms.sectionOfOriginal(file, problems)
            .map(section -> new HostTarget(this, file, ExistingForm.commands(file, section)));
  }
}
