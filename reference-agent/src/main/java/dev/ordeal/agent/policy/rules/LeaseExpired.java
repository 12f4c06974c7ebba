package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.StopMode;
import java.util.Optional;

/** The deadline counts from the sending of the last successful renewal: design, "The agent". */
final class LeaseExpired extends Rule {
  LeaseExpired() {
    super("lease-ran-out", "A primary whose lease is about to run out stops before it does.");
  }

  @Override
  Optional<Decision> evaluate(Observation seen) {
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
