package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.ClusterSettings;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.Timings;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.promises.Capability;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The watchdog fires {@code safety_margin} before the leader key expires. That must be after the
 * next cycle, and before the key's end.
 */
final class WatchdogMargin implements AdviceRule {
  private static final String KEY = "watchdog.safety_margin";
  private static final long USUAL = 5;

  /** What Patroni's own defaults leave with a margin of half the lease. */
  private static final double LEAST_SLACK = 5;

  /** By how much a cycle may be late; empty if there is no watchdog. */
  static Optional<Double> slack(Situation situation, Timings times) {
    return margins(situation)
        .map(margin -> (margin == -1 ? Math.floor(times.ttl() / 2) : times.ttl() - margin))
        .map(timeout -> timeout - times.loopWait())
        .min(Double::compare);
  }

  /** Whether other times would leave too little slack, and less than there is now. */
  static boolean losesSlack(Situation situation, Timings times) {
    double now = slack(situation, situation.timings()).orElse(0.0);
    return slack(situation, times).filter(slack -> slack < Math.min(now, LEAST_SLACK)).isPresent();
  }

  private static Stream<Long> margins(Situation situation) {
    ClusterSettings settings = situation.settings();
    return settings.nodes().stream()
        .filter(_ -> situation.facts().watchdog().orElse(true))
        .map(node ->
            settings
                .local(node, KEY)
                .filter(text -> text.matches("-?\\d{1,9}"))
                .map(Long::valueOf)
                .orElse(USUAL));
  }

  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    Timings times = situation.timings();
    boolean isUsed = situation.facts().watchdog().orElse(false);
    if (!situation.has(Capability.PATRONI)) {
      return Optional.empty();
    }
    if (margins(situation).anyMatch(margin -> margin == 0 || margin < -1)) {
      return Optional.of(
          diagnosis("`safety_margin` lets the watchdog fire only when the leader key has expired")
              .risking(
                  "When Patroni freezes, two nodes can accept writes",
                  isUsed,
                  NoWatchdog.NO_DEVICE));
    }
    return slack(situation, times)
        .filter(slack -> situation.areTimingsKnown() && slack <= 1)
        .map(slack ->
            diagnosis(
                    "`safety_margin` leaves the watchdog %s for a cycle of %s"
                        .formatted(
                            Timings.text(slack + times.loopWait()), Timings.text(times.loopWait())))
                .risking(
                    slack < 0
                        ? "Patroni does not use the watchdog, and in mode `required` does not lead"
                        : "When a cycle is slow, the watchdog resets a healthy primary",
                    isUsed,
                    NoWatchdog.NO_DEVICE));
  }

  private static RuleResult diagnosis(String cause) {
    return RuleResult.of(
        new Advice(
            cause,
            "Set `watchdog.safety_margin: %d`.".formatted(USUAL),
            "",
            Setting.local(KEY, USUAL)));
  }

  @Override
  public String source() {
    return Sources.WATCHDOG;
  }
}
