package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import java.util.Optional;

/**
 * Contract, sections 4.4 and 6. In maintenance mode no server is demoted. The key is kept until the
 * last WAL segment is archived: the remote primary may need it from there.
 */
final class ClusterDemoted extends Rule {
  ClusterDemoted() {
    super(
        "cluster-demoted",
        "A primary whose cluster is to follow another one stops, in order to be its standby.");
  }

  @Override
  Optional<Decision> evaluate(Observation seen) {
    boolean leads = seen.isNamedLeader() && seen.server().isPrimary();
    return leads && seen.isStandbyCluster() && !seen.settings().paused()
        ? decide(
            "demoting self: this cluster is to follow another one",
            new Action.DemoteCluster(seen.settings().isArchiving()))
        : Optional.empty();
  }
}
