package dev.ordeal.assess.advice;

import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.promises.Capability;

/**
 * Advises a watchdog if a frozen agent leaves two primaries. A container has no watchdog device, so
 * this advice cannot be tried.
 */
final class NoWatchdog implements AdviceRule {
  @Override
  public boolean explains(Finding finding, Situation situation) {
    return situation.has(Capability.PATRONI)
        && finding.is(StandardFailure.FROZEN_AGENT, Harm.TWO_PRIMARIES);
  }

  @Override
  public Advice advice(Situation situation) {
    return new Advice(
        "no watchdog stops the server (containers have none; your machines may)",
        "Give each node a watchdog device, and set `watchdog.mode: required`.",
        "A machine whose Patroni stalls is reset.");
  }
}
