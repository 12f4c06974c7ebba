package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.Observation;
import java.util.Optional;

/** Contract, section 2.1: after a restart or the loss of its lease an agent keeps its key. */
final class KeyUnderOldLease implements Rule {
  @Override
  public String name() {
    return "lease-elsewhere";
  }

  @Override
  public String sentence() {
    return "The leader whose key lives under another lease moves it under its own, and until it has"
        + " one, waits as long as the key is good for.";
  }

  @Override
  public Optional<Decision> opinion(Observation seen) {
    if (!seen.isNamedLeader()) {
      return silent();
    }
    if (seen.lease().id().isEmpty()) {
      // The guardian's deadline still follows the lease that holds the key.
      return seen.now().isBefore(seen.lease().demoteBy())
          ? say("Lock owner: " + seen.me() + "; waiting for a lease of my own")
          : silent();
    }
    boolean mine = seen.store().leader().map(LeaderKey::lease).equals(seen.lease().id());
    return mine
        ? silent()
        : say("Lock owner: " + seen.me() + "; moving it to my session", new Action.MoveLeaderKey());
  }
}
