package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.policy.replication.ReplicationSources;
import java.util.Optional;

/**
 * A standby accepts no connections before it reaches a consistent state, and it may need WAL from
 * the present leader for that. Waiting for the start to finish before changing the upstream could
 * therefore take forever.
 */
final class ReplicaStarting extends Rule {
  ReplicaStarting() {
    super(
        "replica-starting",
        "If the leader changes while a replica is starting, point the replica at the new leader.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    boolean starts =
        seen.server().state() == ServerState.STARTING
            && seen.server().data().standbySignal()
            && (!seen.isNamedLeader() || seen.isStandbyCluster());
    Optional<Upstream> wanted = ReplicationSources.upstream(seen);
    return starts && wanted.isPresent() && !wanted.equals(seen.server().replication().upstream())
        ? decide(
            "following " + wanted.get().name() + " while postgres is starting",
            new Action.Follow(wanted))
        : Optional.empty();
  }
}
