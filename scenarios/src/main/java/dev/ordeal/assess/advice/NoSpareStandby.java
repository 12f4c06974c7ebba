package dev.ordeal.assess.advice;

import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.promises.Capability;

/**
 * Advises a further node if the loss of a standby stops writes. Strict mode commits nothing without
 * a standby.
 */
final class NoSpareStandby implements AdviceRule {
  @Override
  public boolean explains(Finding finding, Situation situation) {
    return situation.has(Capability.STRICT_MODE)
        && situation.plan().nodes().size() == 2
        && finding.harm() == Harm.NO_WRITES
        && (finding.failure().waitsForLease() || finding.failure() == StandardFailure.REPLICA_LOSS);
  }

  @Override
  public Advice advice(Situation situation) {
    return new Advice(
        "strict synchronous mode needs both of the two nodes",
        "Add a third node.",
        "One more server with a full copy of the data.",
        Setting.topology("nodes", 3));
  }
}
