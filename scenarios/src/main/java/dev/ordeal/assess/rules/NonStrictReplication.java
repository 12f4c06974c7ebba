package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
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
  public Optional<RuleResult> diagnose(Situation situation) {
    CommitMode mode = situation.commitMode();
    String cause = "without `synchronous_mode_strict`, a primary that has no standby commits alone";
    String price = "Nothing is committed while no standby is available.";
    // With one standby, the loss of either node would stop all writes.
    RuleResult diagnosis =
        RuleResult.of(
            situation.synchronousCandidates() > 1
                ? new Advice(
                    cause,
                    "Set `synchronous_mode_strict: true`.",
                    price,
                    Setting.dynamic("synchronous_mode_strict", true))
                : new Advice(
                    cause,
                    "The RPO therefore needs a third node that can be synchronous, and only then"
                        + " `synchronous_mode_strict: true`; the patch has neither.",
                    price));
    // An environment file does not tell whether an observed quorum mode is strict.
    boolean isKnown = !mode.isQuorum() || situation.settings().isKnown("synchronous_mode_strict");
    return (isKnown
            ? diagnosis.predicting(Harm.LOST_WRITES, StandardFailure.LONE_PRIMARY)
            : diagnosis.warning(
                "Unless strict mode is on, a manual failover can lose acknowledged writes",
                "Ordeal could not read that setting"))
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
