package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.synchronous.SynchronousSteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Contract, sections 4.2 and 5: the key {@code sync} first, then {@code synchronous_standby_names},
 * then the promotion; the failover request is cleared afterwards, to save time. A key gained by a
 * request that had timed out is released: the members' fitness may have changed since.
 */
final class Promotion extends Rule {
  Promotion() {
    super(
        "promotion",
        "The leader whose server is a replica promotes it, after the synchronous state names"
            + " it; in a standby cluster once it follows no other cluster any more. A node that is"
            + " forbidden to be promoted gives the key back.");
  }

  @Override
  Optional<Decision> evaluate(Observation seen) {
    if (!seen.leads() || !seen.server().isReplica() || seen.isStandbyCluster()) {
      return Optional.empty();
    }
    if (seen.memory().isOutAfterRefusedPromotion(seen.now())) {
      return decide(
          "removed leader key: the promotion was refused",
          SynchronousSteps.afterFailedPromotion(seen));
    }
    if (seen.memory().takeUnanswered()) {
      return decide(
          "released the key, which may have come by a request that was given up: looking anew",
          new Action.ReleaseLeaderKey());
    }
    return decide("promoting self, having acquired the session lock", actions(seen));
  }

  /** Actions of the key's holder, in this order. */
  static List<Action> actions(Observation seen) {
    List<Action> actions = new ArrayList<>(SynchronousSteps.beforePromotion(seen));
    actions.add(new Action.Promote());
    seen.store()
        .failover()
        .ifPresent(request -> actions.add(new Action.ClearFailover(request.revision())));
    return actions;
  }
}
