package dev.ordeal.assess.advice;

import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Setting;

/**
 * Advises {@code failsafe_mode} if an outage of the store stops writes. A leader that cannot renew
 * its key steps down.
 */
final class NoFailsafeMode implements AdviceRule {
  @Override
  public boolean explains(Finding finding, Situation situation) {
    return situation.isConfigurable()
        && !situation.subject().isOn("failsafe_mode")
        && finding.is(StandardFailure.STORE_OUTAGE, Harm.NO_WRITES, Harm.TOO_SLOW);
  }

  @Override
  public Advice advice(Situation situation) {
    return new Advice(
        situation.presumably("the primary steps down without `failsafe_mode`"),
        "Set `failsafe_mode: true`.",
        "It needs Patroni 3, and helps only while the primary reaches the REST API of every"
            + " member.",
        Setting.dynamic("failsafe_mode", true));
  }
}
