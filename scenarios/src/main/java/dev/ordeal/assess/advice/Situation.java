package dev.ordeal.assess.advice;

import dev.ordeal.assess.failures.FailureResult;
import dev.ordeal.assess.failures.RecoveryObjective;
import dev.ordeal.assess.failures.Timings;
import dev.ordeal.assess.input.Subject;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.promises.Capability;
import java.util.List;

/**
 * The input of the advice rules: the assessed cluster, the results of its runs, and the recovery
 * objective.
 *
 * @param results of its runs; at least one
 */
public record Situation(Subject subject, List<FailureResult> results, RecoveryObjective objective) {
  Timings timings() {
    return results.getFirst().timings();
  }

  EnvironmentPlan plan() {
    return subject.plan();
  }

  boolean has(Capability capability) {
    return plan().offers(capability);
  }

  /** Whether the agent has Patroni's settings. */
  boolean isConfigurable() {
    return plan().agent().kind() != AgentPlan.Kind.OTHER;
  }

  /** Whether a standby is left over when commits have those that they need. */
  boolean hasSpareStandby() {
    return plan().nodes().size() - 1 > Math.max(1, plan().replication().synchronousStandbys());
  }

  /** What the RTO leaves for the agent, once the proxy's checks are as advised. */
  double timeForAgent() {
    return objective.rto().orElseThrow()
        - Timings.TAKEOVER
        - (SlowHealthChecks.areSlow(timings()) ? SlowHealthChecks.ADVISED_RISE : timings().rise());
  }

  /** A cause that rests on the absence of a setting. */
  String presumably(String cause) {
    return subject.hasKnownSettings()
        ? cause
        : cause + " (presumably: Ordeal could not read that setting)";
  }
}
