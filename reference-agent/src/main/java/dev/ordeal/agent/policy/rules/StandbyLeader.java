package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.election.Switchovers;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.policy.replication.ReplicationSources;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The leader of a standby cluster is a replica, and the others follow it. */
final class StandbyLeader extends Rule {
  StandbyLeader() {
    super(
        "standby-leader",
        "The leader of a standby cluster streams from the remote primary and publishes its WAL"
            + " position.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    if (!seen.isNamedLeader() || !seen.isStandbyCluster() || !seen.server().isReplica()) {
      return Optional.empty();
    }
    List<Action> actions = new ArrayList<>();
    Optional<Upstream> wanted = ReplicationSources.upstream(seen);
    if (!wanted.equals(seen.server().replication().upstream())) {
      actions.add(new Action.Follow(wanted));
    }
    Housekeeping.standbyLeader(seen, actions);
    return decide("no action. I am (" + seen.me() + "), the standby leader with the lock", actions);
  }

  /** Actions of a node that takes the free key of a standby cluster, in this order. */
  static List<Action> takingOver(Observation seen) {
    List<Action> actions = new ArrayList<>(List.of(new Action.TakeLeaderKey()));
    actions.addAll(StoreOutdated.afterElection(seen));
    actions.addAll(Switchovers.clearRequest(seen));
    actions.add(new Action.Follow(ReplicationSources.remote(seen)));
    return actions;
  }
}
