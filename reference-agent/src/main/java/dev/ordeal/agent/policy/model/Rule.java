package dev.ordeal.agent.policy.model;

import java.util.List;
import java.util.Optional;

/**
 * One rule of the policy: returns a decision for the observations that concern it, and none for
 * others.
 */
public abstract class Rule {
  private final String name;
  private final String description;

  /**
   * @param name in kebab-case; stable, since logs and recorded decisions contain it
   * @param description when the rule applies and what it does, for the printed rule list
   */
  protected Rule(String name, String description) {
    this.name = name;
    this.description = description;
  }

  public final String name() {
    return name;
  }

  public final String description() {
    return description;
  }

  /** The decision; empty if this rule does not apply. */
  public abstract Optional<Decision> evaluate(Observation seen);

  protected final Optional<Decision> decide(String reason, Action... actions) {
    return decide(reason, List.of(actions));
  }

  protected final Optional<Decision> decide(String reason, List<Action> actions) {
    return Optional.of(new Decision(name, reason, actions));
  }
}
