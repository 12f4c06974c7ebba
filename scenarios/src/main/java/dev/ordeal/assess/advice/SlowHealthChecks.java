package dev.ordeal.assess.advice;

import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.failures.Timings;
import dev.ordeal.assess.input.Setting;

/**
 * Advises faster health checks if HAProxy takes long to find a new primary. Only the way up is
 * shortened, so a server is marked down no sooner than before.
 */
final class SlowHealthChecks implements AdviceRule {
  static final double ADVISED_RISE = 1;

  static boolean areSlow(Timings timings) {
    return timings.rise() > 2 * ADVISED_RISE;
  }

  @Override
  public boolean explains(Finding finding, Situation situation) {
    return finding.isSlow()
        && areSlow(situation.timings())
        && finding.failure() != StandardFailure.REPLICA_LOSS
        && finding.failure() != StandardFailure.PROXY_LOSS;
  }

  @Override
  public Advice advice(Situation situation) {
    return new Advice(
        "HAProxy takes up to %s to use a new primary"
            .formatted(Timings.text(situation.timings().rise())),
        "Set `rise 1 downinter 1s` on the servers for writes.",
        "Each replica is checked once per second.",
        Setting.server("rise", "1", "rise", "1"),
        Setting.server("downinter", "1s", "interval-while-down", "1s"));
  }
}
