package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.ClusterSettings;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.promises.Capability;
import java.util.Optional;

/**
 * In synchronous mode Patroni can kill a primary whose shutdown hangs, and so let another take
 * over. Without {@code primary_stop_timeout} it waits for ever.
 */
final class LongStopTimeout implements AdviceRule {
  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    ClusterSettings settings = situation.settings();
    String key = LongStartTimeout.key(situation, "stop");
    long timeout = settings.number(key).orElse(0L);
    double rest = situation.worstCase(StandardFailure.SWITCHOVER).orElse(0.0);
    long advised = (long) (situation.objective().rto().orElse(0.0) - rest);
    return RuleResult.of(
            LongStartTimeout.advice(
                situation,
                timeout > 0
                    ? "Patroni waits for the `%s` of %d s".formatted(key, timeout)
                    : "no `%s` ends the wait".formatted(key),
                "A shutdown that takes longer ends in a crash, which loses no synchronous commit.",
                Setting.dynamic(key, advised)))
        .warning(
            "When the shutdown of the primary hangs, writes resume later than the RTO",
            "the server of a copy stops at once")
        .when(
            situation.has(Capability.PATRONI)
                && situation.commitMode().isSynchronous()
                && settings.areKnown()
                && advised > 0
                && (timeout <= 0 || situation.objective().isExceededBy(timeout + rest)));
  }

  @Override
  public String source() {
    return Sources.DYNAMIC_SETTINGS;
  }
}
