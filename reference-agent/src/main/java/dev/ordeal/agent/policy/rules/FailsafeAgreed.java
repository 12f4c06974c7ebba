package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import java.util.Optional;

/** The members' agreement stands in for a renewal of the lease. */
final class FailsafeAgreed extends Rule {
  FailsafeAgreed() {
    super(
        "failsafe-agreed",
        "If all members accept a leader that cannot reach the DCS, extend its deadline.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    return seen.fromPeers().failsafeAgreed()
        ? decide("all members have accepted this leader", new Action.ExtendByFailsafe())
        : Optional.empty();
  }
}
