package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.election.Switchovers;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.synchronous.SynchronousSteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The order is: the key {@code sync} first, then {@code synchronous_standby_names}, then the
 * promotion; the failover request is cleared afterwards, to save time. A key gained by a request
 * that had timed out is released: another member may have become the better candidate since.
 */
final class Promotion extends Rule {
  Promotion() {
    super(
        "promotion",
        "If this node holds the leader key and runs as a replica, update the synchronous state,"
            + " then promote (not in a standby cluster). Release the key if the promotion is"
            + " refused, but first stop a server in which an earlier attempt may still finish.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    if (!seen.leads() || !seen.server().isReplica() || seen.isStandbyCluster()) {
      return Optional.empty();
    }
    if (seen.memory().isOutAfterRefusedPromotion(seen.now())) {
      if (seen.isPromotionPending()) {
        return decide(
            "stopping postgres: the promotion was refused, but an earlier attempt may still finish",
            new Action.AbortPromotion());
      }
      return decide(
          "removed leader key: the promotion was refused; see the previous error",
          SynchronousSteps.afterFailedPromotion(seen));
    }
    if (seen.memory().takeUnanswered()) {
      return decide(
          "released the leader key: it may have been acquired by a timed-out request",
          new Action.ReleaseLeaderKey());
    }
    return decide("promoting self, having acquired the session lock", actions(seen));
  }

  /** Actions of the key's holder, in this order. */
  static List<Action> actions(Observation seen) {
    List<Action> actions = new ArrayList<>(SynchronousSteps.beforePromotion(seen));
    actions.addAll(StoreOutdated.afterElection(seen));
    actions.add(new Action.Promote());
    actions.addAll(Switchovers.clearRequest(seen));
    return actions;
  }
}
