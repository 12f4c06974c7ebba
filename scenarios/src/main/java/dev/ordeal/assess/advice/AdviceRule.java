package dev.ordeal.assess.advice;

import java.util.Locale;
import java.util.Optional;

/**
 * Recognizes one known weakness of a cluster, from its settings or from its runs, and recommends a
 * change. Its name in results is that of its class.
 */
public interface AdviceRule {
  /** Empty if the cluster does not have this weakness. */
  Optional<RuleResult> diagnose(Situation situation);

  /** The URL of the documentation on which the rule rests. */
  String source();

  /** {@code no-failsafe-mode} */
  default String name() {
    return getClass().getSimpleName().replaceAll("(?<=.)(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
  }
}
