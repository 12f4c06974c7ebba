package dev.ordeal.agent.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;

/** Assertions on decisions. */
public final class Decisions {
  private Decisions() {}

  /** Asserts the deciding rule and exactly these actions. */
  public static void decides(Seen seen, String rule, Action... actions) {
    Decision decision = seen.decision();
    assertThat(decision.rule()).as(decision.reason()).isEqualTo(rule);
    assertThat(decision.actions()).containsExactly(actions);
  }
}
