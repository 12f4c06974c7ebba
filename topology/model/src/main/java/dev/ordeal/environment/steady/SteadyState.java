package dev.ordeal.environment.steady;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.ProxyPlan;
import dev.ordeal.environment.plan.Replication;
import dev.ordeal.environment.running.Probes.ClusterView;
import dev.ordeal.environment.running.Probes.ProxyView;
import dev.ordeal.environment.running.Probes.ServerView;
import dev.ordeal.evidence.Event;
import dev.ordeal.names.NodeName;
import dev.ordeal.names.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Checks whether an environment is steady: healthy, with all members in their roles. */
final class SteadyState {
  private SteadyState() {}

  /**
   * Descriptions of what is still missing, most basic first; empty if the environment is steady.
   *
   * @param servers the view of every node
   * @param proxies the view of every proxy
   */
  static List<String> missing(
      EnvironmentPlan plan,
      ClusterView cluster,
      Map<NodeName, ServerView> servers,
      Map<NodeName, ProxyView> proxies) {
    if (cluster.leader().isEmpty()) {
      return List.of(noLeader(cluster));
    }
    NodeName leader = cluster.leader().get();
    List<String> missing = new ArrayList<>(missingServers(plan, cluster, servers, Set.of()));
    missing.addAll(missingSynchronous(cluster, settledStandbys(plan, cluster)));
    Set<NodeName> all = new TreeSet<>(plan.nodes());
    Set<NodeName> readable =
        replicas(plan, cluster).stream()
            .filter(plan.agent()::takesReads)
            .collect(Collectors.toCollection(TreeSet::new));
    for (ProxyPlan proxy : plan.route().proxies()) {
      ProxyView view = Objects.requireNonNull(proxies.get(proxy.name()));
      boolean checksPortOnly = proxy.check() == ProxyPlan.Check.TCP;
      Set<NodeName> writes = view.up(Event.PRIMARY);
      Set<NodeName> reads = view.up(Event.REPLICAS);
      if (!writes.equals(checksPortOnly ? all : Set.of(leader))
          || (plan.takesReads() && !reads.equals(checksPortOnly ? all : readable))) {
        missing.add(proxy.name() + " routes writes to " + writes + " and reads to " + reads);
      }
    }
    return missing;
  }

  /**
   * What is missing for one primary from which all other nodes replicate.
   *
   * @param archiveFed standbys that need not stream
   */
  static List<String> missingServers(
      EnvironmentPlan plan,
      ClusterView cluster,
      Map<NodeName, ServerView> servers,
      Set<NodeName> archiveFed) {
    if (cluster.leader().isEmpty()) {
      return List.of(noLeader(cluster));
    }
    NodeName leader = cluster.leader().get();
    List<String> missing = new ArrayList<>();
    checkLeader(leader, servers, missing);
    for (NodeName replica : replicas(plan, cluster)) {
      if (!archiveFed.contains(replica)) {
        checkReplica(replica, leader, cluster, servers, missing);
      }
    }
    return missing;
  }

  /** The number of synchronous standbys that the plan asks for and that its nodes allow. */
  static int synchronousStandbys(EnvironmentPlan plan, ClusterView cluster) {
    return Math.min(plan.replication().synchronousStandbys(), eligible(plan, cluster).size());
  }

  /**
   * The number of them once the agent has nothing left to add. A quorum takes in every standby that
   * may be promoted; until then, a new primary may wait for a standby that is gone.
   */
  static int settledStandbys(EnvironmentPlan plan, ClusterView cluster) {
    int needed = synchronousStandbys(plan, cluster);
    return plan.replication().mode() == Replication.Mode.QUORUM
        ? Math.max(
            needed,
            (int) eligible(plan, cluster).stream().filter(plan.agent()::canBePromoted).count())
        : needed;
  }

  private static List<NodeName> eligible(EnvironmentPlan plan, ClusterView cluster) {
    List<NodeName> replicas = replicas(plan, cluster);
    return replicas.stream()
        .filter(plan.agent()::canBeSynchronous)
        .filter(replica -> !cascades(plan, replica, replicas))
        .toList();
  }

  static List<String> missingSynchronous(ClusterView cluster, int expected) {
    int active = cluster.synchronousStandbys().size();
    if (active >= expected) {
      return List.of();
    }
    return List.of(
        cluster.unknown().synchronousStandbys()
            ? "the synchronous standbys cannot be read"
            : "only %d of %d synchronous standbys are active".formatted(active, expected));
  }

  private static List<NodeName> replicas(EnvironmentPlan plan, ClusterView cluster) {
    return plan.nodes().stream()
        .filter(node -> !cluster.leader().equals(Optional.of(node)))
        .toList();
  }

  /** Why {@code cluster} names no leader. */
  static String noLeader(ClusterView cluster) {
    return cluster.unknown().leader()
        ? "could not read the leader key from the store"
        : "no node holds the leader key";
  }

  /** Whether the node streams from another replica, so that commits cannot wait for it. */
  private static boolean cascades(EnvironmentPlan plan, NodeName node, List<NodeName> replicas) {
    String upstream = plan.agent().tagsOf(node).get("replicatefrom");
    return replicas.stream()
        .anyMatch(other -> !other.equals(node) && other.value().equals(upstream));
  }

  private static void checkLeader(
      NodeName leader, Map<NodeName, ServerView> servers, List<String> missing) {
    ServerView view = servers.get(leader);
    if (view == null || view.role().filter(Role.PRIMARY::equals).isEmpty()) {
      missing.add(leader + " holds the leader key, but is not a primary");
    }
  }

  private static void checkReplica(
      NodeName replica,
      NodeName leader,
      ClusterView cluster,
      Map<NodeName, ServerView> servers,
      List<String> missing) {
    ServerView view = servers.get(replica);
    ServerView primary = servers.get(leader);
    if (view == null
        || view.role().filter(Role.REPLICA::equals).isEmpty()
        || !view.streaming()
        || !cluster.streaming().contains(replica)) {
      missing.add(replica + " is not streaming from the leader");
    } else if (primary != null
        && view.timeline().isPresent()
        && !view.timeline().equals(primary.timeline())) {
      missing.add(replica + " is not on the leader's timeline");
    }
  }
}
