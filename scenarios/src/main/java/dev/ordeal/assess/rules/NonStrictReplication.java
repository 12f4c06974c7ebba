package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.Diagnosis;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.CommitMode;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Setting;
import java.util.Optional;

/**
 * A primary that has lost its standbys goes on to commit alone. If it then fails, the only way to a
 * new primary is a manual failover, which loses those commits.
 */
final class NonStrictReplication implements AdviceRule {
  @Override
  public Optional<Diagnosis> diagnose(Situation situation) {
    CommitMode mode = situation.commitMode();
    return Diagnosis.of(
            new Advice(
                "without `synchronous_mode_strict`, a primary that has no standby commits alone",
                "Set `synchronous_mode_strict: true`.",
                "Nothing is committed while no standby is available.",
                Setting.dynamic("synchronous_mode_strict", true)))
        .predicting(Harm.LOST_WRITES, StandardFailure.LONE_PRIMARY)
        .when(
            situation.isConfigurable()
                && situation.objective().rpo().isPresent()
                && mode.isSynchronous()
                && !mode.isStrict());
  }

  @Override
  public String source() {
    return Sources.REPLICATION_MODES;
  }
}
