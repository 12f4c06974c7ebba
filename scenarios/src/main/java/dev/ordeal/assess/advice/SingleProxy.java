package dev.ordeal.assess.advice;

import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Setting;

/**
 * Advises a second proxy if the loss of the only one stops writes. Clients have no other way to the
 * nodes.
 */
final class SingleProxy implements AdviceRule {
  @Override
  public boolean explains(Finding finding, Situation situation) {
    return situation.plan().writeLinks().size() == 1
        && finding.is(StandardFailure.PROXY_LOSS, Harm.NO_WRITES);
  }

  @Override
  public Advice advice(Situation situation) {
    return new Advice(
        "all clients enter at one proxy",
        "Run a second proxy, and give clients both hosts or a virtual address.",
        "One more server to operate.",
        Setting.topology("proxy.count", 2));
  }
}
