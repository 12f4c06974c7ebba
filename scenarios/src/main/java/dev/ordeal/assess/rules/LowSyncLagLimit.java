package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.input.Setting;
import java.util.Optional;

/** Patroni replaces a synchronous standby that lags more than {@code maximum_lag_on_syncnode}. */
final class LowSyncLagLimit implements AdviceRule {
  private static final String KEY = "maximum_lag_on_syncnode";

  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    return situation
        .settings()
        .number(KEY)
        .filter(limit ->
            limit > 0 && limit < LowLagLimit.LOW && situation.commitMode().waitsForOneStandby())
        .map(limit ->
            RuleResult.of(
                    new Advice(
                        "`%s` is only %d bytes".formatted(KEY, limit),
                        "Set `%s: %d`.".formatted(KEY, LowLagLimit.USUAL),
                        "A slow standby delays commits for longer before it is replaced.",
                        Setting.dynamic(KEY, LowLagLimit.USUAL)))
                .warning(
                    "Under load the synchronous standby keeps changing, and during a change none"
                        + " can be promoted",
                    "the clients of a copy do not write that much"));
  }

  @Override
  public String source() {
    return Sources.DYNAMIC_SETTINGS;
  }
}
