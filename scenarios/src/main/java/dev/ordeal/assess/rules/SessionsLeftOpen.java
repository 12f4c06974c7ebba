package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Setting;
import java.util.Optional;

/** By default HAProxy only stops sending new connections to a server that is down. */
final class SessionsLeftOpen implements AdviceRule {
  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    return RuleResult.of(
            new Advice(
                "HAProxy keeps the sessions of a server that is down",
                "Add `on-marked-down shutdown-sessions` to the servers for writes.",
                "All sessions also end when only the health check fails, as during a restart of the"
                    + " agent.",
                Setting.server("on-marked-down", "shutdown-sessions")))
        .predicting(Harm.HANGING_SESSIONS, StandardFailure.ISOLATED_PRIMARY)
        .when(
            situation.timings().checks().filter(checks -> !checks.shutdownSessions()).isPresent());
  }

  @Override
  public String source() {
    return Sources.haproxy("5.2-on-marked-down");
  }
}
