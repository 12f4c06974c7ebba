package dev.ordeal.assess.advice;

import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.input.Setting;

/**
 * Advises that HAProxy closes the sessions of a server that it marks down. By default HAProxy only
 * stops sending new connections to a server that is down.
 */
final class SessionsLeftOpen implements AdviceRule {
  @Override
  public boolean explains(Finding finding, Situation situation) {
    return finding.harm() == Harm.HANGING_SESSIONS
        && situation.timings().checks().filter(checks -> !checks.shutdownSessions()).isPresent();
  }

  @Override
  public Advice advice(Situation situation) {
    return new Advice(
        "HAProxy keeps the sessions of a server that is down",
        "Add `on-marked-down shutdown-sessions` to the servers for writes.",
        "All sessions also end when only the health check fails, as during a restart of the agent.",
        Setting.server("on-marked-down", "shutdown-sessions", "shutdown-sessions", "on"));
  }
}
