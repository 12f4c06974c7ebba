package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.model.StopMode;
import java.util.Optional;

/** The key was lost to another node. In maintenance mode the server keeps running. */
final class LeadershipLost extends Rule {
  LeadershipLost() {
    super(
        "leadership-lost",
        "If another node holds the leader key, stop the primary immediately. A server whose failed"
            + " promotion may still finish is also stopped if the key is free.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    if (!mayTakeWrites(seen) || seen.settings().paused()) {
      return Optional.empty();
    }
    // Unlike a primary, it cannot take the key back, and the others do not wait for it.
    if (seen.isPromotionPending() && seen.job().isEmpty() && seen.store().leader().isEmpty()) {
      return decide(
          "stopping postgres: the leader key is gone, but a failed promotion may still finish",
          new Action.Demote(StopMode.IMMEDIATE, false));
    }
    return seen.otherLeader()
        .flatMap(leader ->
            decide(
                "demoting self because I do not have the lock and I was a leader; "
                    + leader.name()
                    + " has it",
                new Action.Demote(StopMode.IMMEDIATE, false)));
  }

  /** A server that starts or is promoted may accept writes before the next cycle. */
  static boolean mayTakeWrites(Observation seen) {
    return seen.job()
        .map(job ->
            switch (job.kind()) {
              case PROMOTE -> true;
              // During its restart a replica reports no role.
              case START, RESTART ->
                  !seen.server().isReplica() && !seen.server().data().standbySignal();
              case HAND_OVER -> seen.server().isPrimary();
              case BOOTSTRAP, CLONE, REJOIN, DEMOTE -> false;
            })
        .orElse(seen.server().mayTakeWrites() || seen.isPromotionPending());
  }
}
