package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.model.WalComparison;
import dev.ordeal.agent.policy.replication.ReplicationSources;
import java.util.Optional;

/** PostgreSQL selects the timeline to recover to only at its start, and then only descendants. */
final class WrongTarget extends Rule {
  WrongTarget() {
    super(
        "wrong-target",
        "Restart a replica whose recovery waits for a timeline that the cluster has abandoned.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    if (seen.fromServer().walComparison() != WalComparison.WRONG_TARGET
        || !seen.server().isReplica()
        || seen.settings().paused()) {
      return Optional.empty();
    }
    return decide(
        "restarting: recovery waits for a timeline that the cluster has abandoned",
        new Action.Rejoin(ReplicationSources.upstream(seen)));
  }
}
