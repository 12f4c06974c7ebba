package dev.ordeal.assess.advice;

import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Setting;

/**
 * Advises health checks that ask the agent, if HAProxy only checks a server's port, which every
 * running server passes.
 */
final class PortChecks implements AdviceRule {
  @Override
  public boolean explains(Finding finding, Situation situation) {
    return situation.subject().checksOnlyPorts()
        && (finding.harm() == Harm.MISROUTED
            || finding.is(StandardFailure.POWER_LOSS, Harm.NO_WRITES)
            || finding.is(StandardFailure.SWITCHOVER, Harm.NO_WRITES));
  }

  @Override
  public Advice advice(Situation situation) {
    return new Advice(
        "HAProxy does not ask the agents which node is the primary",
        "Check `GET /primary` on the port of the REST API.",
        "A node gets no connections while its agent is down.",
        Setting.AGENT_CHECK);
  }
}
