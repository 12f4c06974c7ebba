package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.promises.Capability;
import java.util.Optional;

/** Patroni keeps the leader key for as long as its server answers, even if it cannot write. */
final class UnwatchedDiskSpace implements AdviceRule {
  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    return RuleResult.of(
            new Advice(
                "Patroni does not check whether its server can write",
                "Alert on free disk space; no setting of Patroni changes this.",
                ""))
        .predicting(Harm.NO_WRITES, StandardFailure.FULL_DISK)
        // Only a run shows whether the failure applies to the disks of a project.
        .predictingOnlyIf(situation.has(Capability.MANAGED_SETTINGS))
        .when(situation.has(Capability.PATRONI));
  }

  @Override
  public String source() {
    return Sources.DISK_FULL;
  }
}
