package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.environment.configuration.HaproxyCheck;
import java.util.Optional;

/** The health check for writes asks the agents, but not for the primary alone. */
final class WrongCheck implements AdviceRule {
  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    return situation
        .settings()
        .writes()
        .flatMap(section -> {
          HaproxyCheck check = HaproxyCheck.of(section);
          return PortChecks.misrouting(
                  "the check of `%s` in `%s` (%s) does not single out the primary"
                      .formatted(check.path(), section.name(), section.position()))
              .predicting(
                  check.passing().isEmpty() ? Harm.NO_WRITES : Harm.MISROUTED,
                  StandardFailure.SWITCHOVER)
              .when(
                  check.kind() == HaproxyCheck.Kind.HTTP
                      && check.isSimple()
                      && !check.asksForPrimary());
        });
  }

  @Override
  public String source() {
    return Sources.REST_API;
  }
}
