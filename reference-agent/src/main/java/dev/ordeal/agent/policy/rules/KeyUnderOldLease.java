package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.Observation;
import java.util.Optional;

/** Contract, section 2.1: after a restart or the loss of its lease an agent keeps its key. */
final class KeyUnderOldLease extends Rule {
  KeyUnderOldLease() {
    super(
        "lease-elsewhere",
        "The leader whose key lives under another lease moves it under its own, and until it has"
            + " one, waits as long as the key is good for.");
  }

  @Override
  Optional<Decision> evaluate(Observation seen) {
    if (!seen.isNamedLeader()) {
      return Optional.empty();
    }
    if (seen.lease().id().isEmpty()) {
      // The guardian's deadline still follows the lease that holds the key.
      return seen.now().isBefore(seen.lease().demoteBy())
          ? decide("Lock owner: " + seen.me() + "; waiting for a lease of my own")
          : Optional.empty();
    }
    boolean mine = seen.store().leader().map(LeaderKey::lease).equals(seen.lease().id());
    return mine
        ? Optional.empty()
        : decide(
            "Lock owner: " + seen.me() + "; moving it to my session", new Action.MoveLeaderKey());
  }
}
