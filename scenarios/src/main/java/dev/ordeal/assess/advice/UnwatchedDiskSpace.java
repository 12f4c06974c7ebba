package dev.ordeal.assess.advice;

import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.promises.Capability;

/**
 * Advises monitoring of free space if a full disk stops writes without a failover. Patroni keeps
 * the leader key for as long as its server answers.
 */
final class UnwatchedDiskSpace implements AdviceRule {
  @Override
  public boolean explains(Finding finding, Situation situation) {
    return situation.has(Capability.PATRONI)
        && finding.is(StandardFailure.FULL_DISK, Harm.NO_WRITES);
  }

  @Override
  public Advice advice(Situation situation) {
    return new Advice(
        "Patroni does not check whether its server can write",
        "Alert on free disk space; no setting of Patroni changes this.",
        "");
  }
}
