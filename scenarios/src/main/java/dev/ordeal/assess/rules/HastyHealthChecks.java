package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One failed health check marks the primary down, which closes all its sessions. */
final class HastyHealthChecks implements AdviceRule {
  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    return situation
        .timings()
        .checks()
        .filter(checks -> checks.shutdownSessions() && checks.fall() == 1)
        .map(checks -> {
          List<Setting> settings = new ArrayList<>(List.of(Setting.server("fall", 3)));
          boolean isFast = checks.fastinter() < 1;
          if (isFast) {
            settings.add(Setting.server("fastinter", "1s"));
          }
          return RuleResult.of(
                  new Advice(
                      "with `fall 1`, one failed check closes all sessions",
                      "Set `fall 3%s` on the servers for writes."
                          .formatted(isFast ? " fastinter 1s" : ""),
                      "A dead primary is noticed two checks later.",
                      settings))
              .predicting(Harm.DROPPED_SESSIONS, StandardFailure.FAILED_CHECK);
        });
  }

  @Override
  public String source() {
    return Sources.haproxy("5.2-fall");
  }
}
