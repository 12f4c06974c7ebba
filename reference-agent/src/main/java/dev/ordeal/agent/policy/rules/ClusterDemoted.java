package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import java.util.Optional;

/** The node keeps the leader key. In maintenance mode no server is demoted. */
final class ClusterDemoted extends Rule {
  ClusterDemoted() {
    super(
        "cluster-demoted",
        "If the cluster is converted to a standby cluster, stop the primary so that it restarts as"
            + " a standby.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    boolean leads = seen.isNamedLeader() && seen.server().isPrimary();
    return leads && seen.isStandbyCluster() && !seen.settings().paused()
        ? decide(
            "demoting self because the cluster is being converted to a standby cluster",
            new Action.DemoteCluster(seen.settings().isArchiving()))
        : Optional.empty();
  }
}
