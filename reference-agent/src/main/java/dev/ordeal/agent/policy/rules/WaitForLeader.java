package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import java.util.Optional;

/** The last rule: it always returns a decision. */
final class WaitForLeader extends Rule {
  WaitForLeader() {
    super("waiting", "No other rule applies: wait for a leader.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    return decide("no action. I am (" + seen.me() + "), waiting for a leader");
  }
}
