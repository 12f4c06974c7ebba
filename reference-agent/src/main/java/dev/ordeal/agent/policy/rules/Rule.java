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
abstract class Rule {
  private final String name;
  private final String description;

  /**
   * @param name in kebab-case; stable, since logs and recorded decisions contain it
   * @param description when the rule applies and what it does, for the printed rule list
   */
  Rule(String name, String description) {
    this.name = name;
    this.description = description;
  }

  final String name() {
    return name;
  }

  final String description() {
    return description;
  }

  /** The decision; empty if this rule does not apply. */
  abstract Optional<Decision> evaluate(Observation seen);

  final Optional<Decision> decide(String reason, Action... actions) {
    return decide(reason, List.of(actions));
  }

  final Optional<Decision> decide(String reason, List<Action> actions) {
    return Optional.of(new Decision(name, reason, actions));
  }
}
