package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import java.util.Optional;

/** The last rule: it always returns a decision. */
final class WaitForLeader implements Rule {
  @Override
  public String name() {
    return "waiting";
  }

  @Override
  public String sentence() {
    return "Nothing is known that could be done.";
  }

  @Override
  public Optional<Decision> opinion(Observation seen) {
    return say("no action. I am (" + seen.me() + "), waiting for a leader");
  }
}
