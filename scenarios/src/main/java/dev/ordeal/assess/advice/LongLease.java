package dev.ordeal.assess.advice;

import dev.ordeal.assess.failures.Timings;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.promises.Capability;

/**
 * Advises a shorter {@code ttl} if a failover is too slow: the longest times whose worst case meets
 * the RTO, or else the shortest that the agent accepts.
 */
final class LongLease implements AdviceRule {
  static long shortest(Situation situation) {
    return situation.has(Capability.PATRONI) ? 20 : 2;
  }

  @Override
  public boolean explains(Finding finding, Situation situation) {
    return situation.isConfigurable()
        && finding.isSlow()
        && finding.failure().waitsForLease()
        && situation.timings().ttl() + situation.timings().loopWait() > situation.timeForAgent();
  }

  @Override
  public Advice advice(Situation situation) {
    Timings now = situation.timings();
    long loopWait = LongLoopWait.advised(situation);
    long ttl =
        (long)
            Math.min(now.ttl(), Math.max(shortest(situation), situation.timeForAgent() - loopWait));
    long retry = (long) Math.max(1, Math.min(now.retryTimeout(), (ttl - loopWait) / 2.0));
    String cause = "a failover waits for a `ttl` of " + Timings.text(now.ttl());
    if (ttl >= now.ttl() && loopWait >= now.loopWait()) {
      return new Advice(cause, "This agent accepts no shorter times.", "");
    }
    return new Advice(
        cause,
        "Set `ttl: %d`, `loop_wait: %d` and `retry_timeout: %d`%s."
            .formatted(
                ttl,
                loopWait,
                retry,
                ttl + loopWait > situation.timeForAgent()
                    ? ", the best that this agent can do"
                    : ""),
        "A primary that cannot reach the store for %d s steps down, and one that stalls for %d s is replaced."
            .formatted(retry, ttl - loopWait),
        Setting.dynamic("ttl", ttl),
        Setting.dynamic("loop_wait", loopWait),
        Setting.dynamic("retry_timeout", retry));
  }
}
