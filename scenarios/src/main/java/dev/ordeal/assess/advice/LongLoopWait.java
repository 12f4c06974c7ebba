package dev.ordeal.assess.advice;

import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.failures.Timings;
import dev.ordeal.assess.input.Setting;
import java.util.List;

/**
 * Advises a shorter {@code loop_wait} if writes resume too late. Patroni notices a crash, and acts
 * on it, once per cycle.
 */
final class LongLoopWait implements AdviceRule {
  /** Short enough for two cycles, and for one cycle after the shortest lease. */
  static long advised(Situation situation) {
    double time = situation.timeForAgent();
    return (long)
        Math.max(
            1,
            Math.min(
                situation.timings().loopWait(),
                Math.min(time / 2, time - LongLease.shortest(situation))));
  }

  @Override
  public boolean explains(Finding finding, Situation situation) {
    return situation.isConfigurable()
        && finding.isSlow()
        && List.of(StandardFailure.SERVER_CRASH, StandardFailure.SWITCHOVER)
            .contains(finding.failure())
        && advised(situation) < situation.timings().loopWait();
  }

  @Override
  public Advice advice(Situation situation) {
    return new Advice(
        "the agent acts only every " + Timings.text(situation.timings().loopWait()),
        "Set `loop_wait: %d`.".formatted(advised(situation)),
        "More requests to the store.",
        Setting.dynamic("loop_wait", advised(situation)));
  }
}
