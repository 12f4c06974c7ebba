package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.failures.Timings;
import dev.ordeal.assess.input.Setting;
import java.util.List;
import java.util.Optional;

/** Patroni notices a crash or a request for a switchover, and acts on it, once per cycle. */
final class LongLoopWait implements AdviceRule {
  private static final List<StandardFailure> FAILURES =
      List.of(StandardFailure.SERVER_CRASH, StandardFailure.SWITCHOVER);

  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    List<StandardFailure> slow =
        situation.slowFailures().stream().filter(FAILURES::contains).toList();
    if (!situation.isConfigurable() || slow.isEmpty()) {
      return Optional.empty();
    }
    Timings now = situation.timings();
    long advised = (long) SafeTimes.meeting(situation, FAILURES::contains).loopWait();
    String cause = "the agent acts only every " + Timings.text(now.loopWait());
    return Optional.of(
        RuleResult.of(
                advised < now.loopWait()
                    ? new Advice(
                        cause,
                        "Set `loop_wait: %d`.".formatted(advised),
                        "More requests to the store.",
                        Setting.dynamic("loop_wait", advised))
                    : new Advice(cause, "No shorter cycle is possible.", ""))
            .predicting(Harm.AT_RISK, slow));
  }

  @Override
  public String source() {
    return Sources.DYNAMIC_SETTINGS;
  }
}
