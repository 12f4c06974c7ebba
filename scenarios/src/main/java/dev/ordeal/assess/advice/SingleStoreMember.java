package dev.ordeal.assess.advice;

import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Setting;

/**
 * Advises more members for a configuration store that has only one. No leader can be elected
 * without the store.
 */
final class SingleStoreMember implements AdviceRule {
  @Override
  public boolean explains(Finding finding, Situation situation) {
    return situation.plan().store().members().size() < 3
        && finding.is(StandardFailure.HOST_LOSS, Harm.NO_WRITES);
  }

  @Override
  public Advice advice(Situation situation) {
    return new Advice(
        "the store has fewer than three members",
        "Run three store members on separate machines, and list them all in `hosts`.",
        "More servers to operate.",
        Setting.topology("store.members", 3));
  }
}
