package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.failures.Timings;
import dev.ordeal.assess.input.Setting;
import java.util.List;
import java.util.Optional;

/** After the loss of the primary, nothing happens until its leader key has expired. */
final class LongLease implements AdviceRule {
  /** None if no shorter times are possible. */
  static List<Setting> settings(Situation situation) {
    Timings times = SafeTimes.meeting(situation, _ -> true);
    return times.equals(situation.timings()) ? List.of() : SafeTimes.settings(times);
  }

  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    Timings now = situation.timings();
    List<StandardFailure> slow = situation.slowFailures();
    if (!situation.isConfigurable() || !slow.contains(StandardFailure.POWER_LOSS)) {
      return Optional.empty();
    }
    String cause =
        "a failover waits for a `ttl` of %s and a `loop_wait` of %s"
            .formatted(Timings.text(now.ttl()), Timings.text(now.loopWait()));
    List<Setting> settings = settings(situation);
    Situation after = situation.with(settings);
    Timings times = after.timings();
    Advice advice =
        settings.isEmpty()
            ? new Advice(cause, "This agent accepts no shorter times.", "")
            : new Advice(
                cause,
                SafeTimes.change(times)
                    + (after.slowFailures().contains(StandardFailure.POWER_LOSS)
                        ? ", the best that this agent can do."
                        : "."),
                price(situation, times),
                settings);
    return Optional.of(
        RuleResult.of(advice)
            .predicting(
                Harm.AT_RISK,
                slow.stream()
                    .filter(each ->
                        each.waitsForLease()
                            || (each == StandardFailure.REPLICA_LOSS
                                && !after.slowFailures().contains(each)))
                    .toList())
            .explaining(finding -> finding.isSlow() && finding.failure().waitsForLease()));
  }

  private static String price(Situation situation, Timings times) {
    return "A primary that cannot reach the store for %s steps down, and one that stalls for %s is replaced."
            .formatted(
                Timings.text(times.retryTimeout()), Timings.text(times.ttl() - times.loopWait()))
        + WatchdogMargin.slack(situation, times)
            .map(slack ->
                " A watchdog resets the machine if a cycle is %s late."
                    .formatted(Timings.text(slack)))
            .orElse("");
  }

  @Override
  public String source() {
    return Sources.DYNAMIC_SETTINGS;
  }
}
