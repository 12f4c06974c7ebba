package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import java.util.List;
import java.util.Optional;

/**
 * One rule of the policy: returns a decision for the observations that concern it, and none for
 * others.
 */
interface Rule {
  /** In kebab-case; stable, since recorded decisions contain it. */
  String name();

  /** When it applies and what it does, in one sentence. */
  String sentence();

  Optional<Decision> opinion(Observation seen);

  default Optional<Decision> say(String reason, Action... actions) {
    return say(reason, List.of(actions));
  }

  default Optional<Decision> say(String reason, List<Action> actions) {
    return Optional.of(new Decision(name(), reason, actions));
  }

  default Optional<Decision> silent() {
    return Optional.empty();
  }
}
