package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Setting;
import java.util.Optional;

/** A leader that cannot renew its key steps down. */
final class NoFailsafeMode implements AdviceRule {
  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    String cause = situation.presumably("the primary steps down without `failsafe_mode`");
    Advice advice =
        situation.isOlderThan(3)
            ? new Advice(cause, "Upgrade to Patroni 3 or later, which has `failsafe_mode`.", "")
            : new Advice(
                cause,
                "Set `failsafe_mode: true`.",
                "It helps only while the primary reaches the REST API of every member."
                    + (situation.isAtLeast(3) ? "" : " Patroni before version 3 ignores it."),
                Setting.dynamic("failsafe_mode", true));
    return RuleResult.of(advice)
        .predicting(Harm.NO_WRITES, StandardFailure.STORE_OUTAGE)
        .explaining(finding -> finding.is(StandardFailure.STORE_OUTAGE, Harm.TOO_SLOW))
        .predictingOnlyIf(situation.settings().isKnown("failsafe_mode"))
        .when(
            situation.isConfigurable()
                && (!situation.settings().isOn("failsafe_mode") || situation.isOlderThan(3)));
  }

  @Override
  public String source() {
    return Sources.FAILSAFE_MODE;
  }
}
