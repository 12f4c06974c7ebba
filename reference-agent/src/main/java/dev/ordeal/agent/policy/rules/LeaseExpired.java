package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.model.StopMode;
import java.util.Optional;

/** The deadline counts from the sending of the last successful renewal. */
final class LeaseExpired extends Rule {
  LeaseExpired() {
    super(
        "lease-ran-out",
        "If the lease could not be renewed, stop the primary before the lease expires.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    if (!seen.isNamedLeader() || !seen.server().isPrimary() || seen.settings().paused()) {
      return Optional.empty();
    }
    return seen.lease().holds(seen.now())
        ? Optional.empty()
        : decide(
            "demoted self because failed to update leader lock in DCS",
            new Action.Demote(StopMode.FAST, true));
  }
}
