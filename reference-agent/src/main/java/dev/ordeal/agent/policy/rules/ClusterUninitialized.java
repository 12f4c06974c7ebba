package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.election.Votes;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import java.util.Optional;

/**
 * A replica initializes the cluster only if it has seen a leader here, which means that the keys
 * were deleted; otherwise its primary may belong to another cluster. Without this exception the
 * cluster would stay without a leader if no primary runs at that moment. With synchronous
 * replication it must also be able to win the election: Patroni and earlier releases join it as
 * soon as the key exists, and would not wait for the last leader.
 */
final class ClusterUninitialized extends Rule {
  ClusterUninitialized() {
    super(
        "cluster-uninitialized",
        "If the DCS has no system identifier, publish that of this data directory. A replica does"
            + " so only if it has seen a leader in this cluster and, with synchronous replication,"
            + " is known to have every commit.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    if (seen.store().initialize().isPresent()) {
      return Optional.empty();
    }
    Optional<String> mine = seen.server().data().systemIdentifier();
    if (mine.isEmpty()) {
      return Optional.empty();
    }
    if (seen.server().isReplica()
        && !seen.isStandbyCluster()
        && !seen.memory().server().wasPrimary()
        && !hasLostItsKeys(seen)
        && seen.store().leader().isEmpty()) {
      return decide(
          "waiting for a primary to initialize the cluster: the DCS has no system identifier and"
              + " this node is a replica");
    }
    return decide(
        "initializing the cluster in the DCS with the system identifier of this node",
        new Action.CreateInitialize(mine.get()));
  }

  private static boolean hasLostItsKeys(Observation seen) {
    return (seen.record().leader().isPresent() || seen.memory().lastLeader().name().isPresent())
        && Votes.objection(seen).isEmpty();
  }
}
