package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Setting;
import java.util.Optional;

/** No replica is promoted that lags more than {@code maximum_lag_on_failover}. */
final class LowLagLimit implements AdviceRule {
  static final String KEY = "maximum_lag_on_failover";
  static final long USUAL = 1 << 20;

  /** A few seconds of even a light load write this much WAL. */
  static final long LOW = 64 << 10;

  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    long limit = situation.settings().number(KEY).orElse(USUAL);
    RuleResult diagnosis =
        RuleResult.of(
                new Advice(
                    "no replica is promoted that lags more than the %d bytes of `%s`"
                        .formatted(limit, KEY),
                    "Set `%s: %d`.".formatted(KEY, USUAL),
                    situation.commitMode().isSynchronous()
                        ? ""
                        : "A failover can lose up to 1 MB of WAL.",
                    Setting.dynamic(KEY, USUAL)))
            .explaining(
                finding -> finding.harm() == Harm.NO_WRITES && finding.failure().waitsForLease());
    // A synchronous standby lags only by what has not been committed.
    return (situation.commitMode().isSynchronous() && limit < LOW
            ? diagnosis.warning(
                "When the primary fails under load, even the synchronous standby may not be"
                    + " promoted",
                "the clients of a copy do not write that much")
            : diagnosis
                .predicting(Harm.NO_WRITES, StandardFailure.LAGGING_REPLICATION)
                .predictingOnlyIf(limit < LOW))
        .when(situation.isConfigurable() && limit < USUAL);
  }

  @Override
  public String source() {
    return Sources.DYNAMIC_SETTINGS;
  }
}
