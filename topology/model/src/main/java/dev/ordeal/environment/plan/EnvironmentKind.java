package dev.ordeal.environment.plan;

import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * Where the members of an environment come from, with the part of its plan that only this kind has.
 * Other code uses these methods and the {@link Capabilities}, and does not test for a case.
 */
public sealed interface EnvironmentKind permits EnvironmentKind.Built, ComposePlan, RunningCluster {

  /** Ordeal builds the members from the common part of the plan, in containers or in simulation. */
  record Built() implements EnvironmentKind {
    @Override
    public Capabilities capabilities() {
      return Capabilities.BUILT;
    }

    @Override
    public boolean listsAllMembers() {
      return true;
    }
  }

  /** The user's files from which members are started: the first of them, and all. */
  record ProjectFiles(Path main, SortedSet<Path> all) {}

  /**
   * What the owner of a cluster lets a drill do.
   *
   * @param possible those that the file could allow
   * @param key where the environment file lists them
   * @param routesToMember whether the clients use a member's own address, which a cut leaves open
   *     for the sensors
   */
  record AllowedFaults(
      List<DrillFault> faults, List<DrillFault> possible, String key, boolean routesToMember) {}

  /** What it supports for at least some plans, unless it is simulated. */
  Capabilities capabilities();

  /** Whether {@code plan}, which is of this kind, is configured for a supported capability. */
  default boolean isConfiguredFor(Capability capability, EnvironmentPlan plan) {
    return Capabilities.followsFromCommonPlan(capability, plan);
  }

  /** The world of its runs, as results name it, unless it is simulated. */
  default String world() {
    return "containers";
  }

  /** The ports of a member by their purposes; empty if the plan does not list them. */
  default Optional<SortedMap<Integer, Integer>> ports(String member) {
    return Optional.empty();
  }

  /** Whether {@code member} has a port for a purpose of {@link PortPurposes}. */
  default boolean serves(NodeName member, int purpose) {
    return ports(member.value()).map(ports -> ports.containsKey(purpose)).orElse(true);
  }

  /** The members that pass requests on to the store. */
  default List<NodeName> storeGateways() {
    return List.of();
  }

  /** The workload's database on the nodes; empty if the file names none. */
  default Optional<String> database() {
    return Optional.empty();
  }

  /** Whether the plan is known to have all members of the store and all proxies. */
  default boolean listsAllMembers() {
    return false;
  }

  /** Whether the user is known to give each of {@code nodes} a watchdog device. */
  default boolean hasWatchdogs(List<NodeName> nodes) {
    return false;
  }

  /** False if only the route to the nodes is known. */
  default boolean knowsNodes() {
    return true;
  }

  /**
   * Empty if the environment file determines everything.
   *
   * @throws UnsupportedProject if the project cannot be read
   */
  default Optional<ProjectFiles> projectFiles() {
    return Optional.empty();
  }

  /** The first of the {@link #projectFiles}, without reading them. */
  default Optional<Path> mainProjectFile() {
    return Optional.empty();
  }

  /** The name of the cluster where it runs, if the environment is known by that. */
  default Optional<String> clusterName() {
    return Optional.empty();
  }

  /** Empty if faults need no permission. */
  default Optional<AllowedFaults> allowedFaults() {
    return Optional.empty();
  }

  /** The arguments of {@code ordeal observe}, if Ordeal only watches this environment. */
  default Optional<List<String>> observeArguments() {
    return Optional.empty();
  }
}
