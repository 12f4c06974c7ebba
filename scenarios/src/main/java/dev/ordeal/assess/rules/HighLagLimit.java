package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.input.Setting;
import java.util.Optional;

/** With asynchronous replication, only {@code maximum_lag_on_failover} limits the loss. */
final class HighLagLimit implements AdviceRule {
  private static final long HIGH = 256L << 20;

  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    long limit = situation.settings().number(LowLagLimit.KEY).orElse(LowLagLimit.USUAL);
    return RuleResult.of(
            new Advice(
                "`%s` allows it".formatted(LowLagLimit.KEY),
                "Set `%s: %d`.".formatted(LowLagLimit.KEY, LowLagLimit.USUAL),
                "If all replicas lag more, an operator has to decide.",
                Setting.dynamic(LowLagLimit.KEY, LowLagLimit.USUAL)))
        .warning(
            "A failover can promote a replica that lacks %d MB of WAL".formatted(limit >> 20),
            "the clients of a copy do not write that much")
        .when(limit >= HIGH && !situation.commitMode().isSynchronous());
  }

  @Override
  public String source() {
    return Sources.REPLICATION_MODES;
  }
}
