package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import java.util.Optional;

final class PausedReplicaLeads extends Rule {
  PausedReplicaLeads() {
    super(
        "paused-replica-leads",
        "In maintenance mode, release the leader key if PostgreSQL runs as a replica, except in a"
            + " standby cluster or while a failed promotion may still finish.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    if (!seen.settings().paused()
        || !seen.isNamedLeader()
        || !seen.server().isReplica()
        || seen.isStandbyCluster()) {
      return Optional.empty();
    }
    return seen.isCandidate(seen.me()) || seen.isPromotionPending()
        ? Optional.empty()
        : decide(
            "PAUSE: released leader key because postgres is not running as a primary",
            new Action.ReleaseLeaderKey());
  }
}
