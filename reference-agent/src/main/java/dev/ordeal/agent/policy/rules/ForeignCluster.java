package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import java.util.Optional;

final class ForeignCluster extends Rule {
  ForeignCluster() {
    super(
        "foreign-cluster",
        "Never join the cluster with a data directory that has a different system identifier.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    Optional<String> mine = seen.server().data().systemIdentifier();
    Optional<String> theirs = seen.store().systemIdentifier();
    if (mine.isEmpty() || theirs.isEmpty() || mine.equals(theirs)) {
      return Optional.empty();
    }
    String reason =
        "system ID mismatch, node "
            + seen.me()
            + " belongs to a different cluster: "
            + theirs.get()
            + " != "
            + mine.get();
    if (!seen.settings().paused()) {
      return decide(reason, new Action.Exit(1));
    }
    return seen.isNamedLeader() ? decide(reason, new Action.ReleaseLeaderKey()) : Optional.empty();
  }
}
