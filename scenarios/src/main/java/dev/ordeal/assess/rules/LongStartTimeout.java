package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.ClusterSettings;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.promises.Capability;
import java.util.Optional;

/**
 * After a crash, Patroni waits {@code primary_start_timeout} for the recovery before it fails over.
 */
final class LongStartTimeout implements AdviceRule {
  private static final long USUAL = 300;

  /**
   * The name under which the timeout of {@code start} or {@code stop} is in effect, or would be.
   */
  static String key(Situation situation, String action) {
    String current = "primary_%s_timeout".formatted(action);
    String old = "master_%s_timeout".formatted(action);
    ClusterSettings settings = situation.settings();
    return situation.isOlderThan(3)
            || (settings.dynamic(current).isEmpty() && settings.dynamic(old).isPresent())
        ? old
        : current;
  }

  /** To set a timeout, with its value only if the times from which that follows are known. */
  static Advice advice(Situation situation, String cause, String price, Setting timeout) {
    return situation.areTimingsKnown()
        ? new Advice(
            cause, "Set `%s: %s`.".formatted(timeout.name(), timeout.value()), price, timeout)
        : new Advice(
            cause,
            "Set `%s` below the RTO. By how much is unknown until a run has shown the times of the agent and the proxy."
                .formatted(timeout.name()),
            price);
  }

  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    ClusterSettings settings = situation.settings();
    String key = key(situation, "start");
    long timeout = settings.number(key).orElse(USUAL);
    // The timeout alone can exceed the RTO.
    double rest = situation.worstCase(StandardFailure.SERVER_CRASH).orElse(0.0);
    long advised = (long) (situation.objective().rto().orElse(0.0) - rest);
    return RuleResult.of(
            advice(
                situation,
                "Patroni waits for the `%s` of %d s".formatted(key, timeout),
                "A crash whose recovery takes longer causes a failover"
                    + (situation.commitMode().isSynchronous() ? "." : ", which can lose writes."),
                Setting.dynamic(key, advised)))
        .warning(
            "When the recovery from a crash is slow, writes resume later than the RTO",
            "the small database of a copy recovers at once")
        .when(
            situation.has(Capability.PATRONI)
                && situation.has(Capability.REPLICA)
                && settings.areKnown()
                && advised > 0
                && situation.objective().isExceededBy(timeout + rest));
  }

  @Override
  public String source() {
    return Sources.DYNAMIC_SETTINGS;
  }
}
