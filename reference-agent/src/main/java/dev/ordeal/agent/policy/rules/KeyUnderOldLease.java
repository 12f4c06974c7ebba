package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import java.util.Optional;

/** After a restart or the loss of its lease an agent keeps its key. */
final class KeyUnderOldLease extends Rule {
  KeyUnderOldLease() {
    super(
        "lease-elsewhere",
        "If this node's leader key is attached to an old lease, move it to the current lease."
            + " Without one, wait while the old lease is valid.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    if (!seen.isNamedLeader()) {
      return Optional.empty();
    }
    if (seen.lease().id().isEmpty()) {
      // The guardian's deadline still follows the lease that holds the key.
      return seen.now().isBefore(seen.lease().demoteBy())
          ? decide(
              "Lock owner: "
                  + seen.me()
                  + "; waiting for a new DCS lease to attach the leader key to")
          : Optional.empty();
    }
    boolean mine = seen.store().leader().map(LeaderKey::lease).equals(seen.lease().id());
    return mine
        ? Optional.empty()
        : decide(
            "Lock owner: " + seen.me() + "; moving the leader key to the current DCS lease",
            new Action.MoveLeaderKey());
  }
}
