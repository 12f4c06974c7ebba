package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.promises.Capability;
import java.util.Optional;

/** If Patroni stalls, only a watchdog stops its server before another node is promoted. */
final class NoWatchdog implements AdviceRule {
  static final String NO_DEVICE = "containers have no watchdog device";

  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    Optional<Boolean> watchdog = situation.facts().watchdog();
    if (!situation.has(Capability.PATRONI)
        || !situation.has(Capability.REPLICA)
        || situation.has(Capability.KUBERNETES)
        || watchdog.orElse(false)) {
      return Optional.empty();
    }
    // Not a setting to apply: without the device, `required` keeps every node from leading.
    RuleResult diagnosis =
        RuleResult.of(
                new Advice(
                    watchdog.isPresent()
                        ? "no watchdog stops the server"
                        : "Patroni also leads without one unless `watchdog.mode` is `required`",
                    "Give each node a watchdog device, and then set `watchdog.mode: required`.",
                    "A machine whose Patroni stalls is reset."))
            .explaining(finding -> finding.is(StandardFailure.FROZEN_AGENT, Harm.TWO_PRIMARIES));
    if (watchdog.isPresent() && !situation.commitMode().isSynchronous()) {
      return Optional.of(diagnosis.predicting(Harm.TWO_PRIMARIES, StandardFailure.FROZEN_AGENT));
    }
    // A synchronous primary cannot commit once its standbys follow another.
    return Optional.of(
        diagnosis.warning(
            (watchdog.isPresent() ? "When" : "On a node without a watchdog, when")
                + " Patroni freezes, the old primary keeps running beside the new one",
            NO_DEVICE));
  }

  @Override
  public String source() {
    return Sources.WATCHDOG;
  }
}
