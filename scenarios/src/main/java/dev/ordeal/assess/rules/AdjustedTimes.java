package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.Timings;
import dev.ordeal.environment.configuration.PatroniTimes;
import dev.ordeal.promises.Capability;
import java.util.Optional;

/**
 * The times break Patroni's minimums, or the rule {@code loop_wait + 2 * retry_timeout <= ttl}.
 * Since version 3.2 Patroni replaces them; before, the leader key could expire during a retry.
 */
final class AdjustedTimes implements AdviceRule {
  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    PatroniTimes usual = PatroniTimes.USUAL;
    var written =
        new PatroniTimes(
            written(situation, "ttl", usual.ttl()),
            written(situation, "loop_wait", usual.loopWait()),
            written(situation, "retry_timeout", usual.retryTimeout()));
    PatroniTimes used =
        PatroniTimes.adjusted(written.ttl(), written.loopWait(), written.retryTimeout());
    var times = new Timings(used.ttl(), used.loopWait(), used.retryTimeout(), Optional.empty());
    return RuleResult.of(
            new Advice(
                written.loopWait() + 2 * written.retryTimeout() > written.ttl()
                    ? "`loop_wait` + 2 × `retry_timeout` (%d + 2 × %d) exceeds `ttl` (%d)"
                        .formatted(written.loopWait(), written.retryTimeout(), written.ttl())
                    : "Patroni needs at least `ttl: 20`, `loop_wait: 1` and `retry_timeout: 3`",
                SafeTimes.change(times) + ", which Patroni uses instead.",
                "",
                SafeTimes.settings(times)))
        .warning(
            "The times in effect are not those of the files",
            "the copy runs with the times in effect either way")
        .when(situation.has(Capability.PATRONI) && !used.equals(written));
  }

  private static long written(Situation situation, String key, long usual) {
    return situation
        .settings()
        .written(key)
        .filter(text -> text.matches("\\d{1,15}"))
        .map(Long::valueOf)
        .orElse(usual);
  }

  @Override
  public String source() {
    return Sources.DYNAMIC_SETTINGS;
  }
}
