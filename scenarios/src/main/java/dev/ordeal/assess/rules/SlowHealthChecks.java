package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.failures.Timings;
import dev.ordeal.assess.input.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** HAProxy takes long to use a new primary, or to give up the old one. */
final class SlowHealthChecks implements AdviceRule {
  private static final double SLOW_RISE = 2;

  /** With the advised checks. */
  private static final double USUAL_FALL = 10;

  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    Timings timings = situation.timings();
    boolean fallsLate =
        timings.fall() > USUAL_FALL && situation.objective().isExceededBy(timings.fall());
    if ((!fallsLate && timings.rise() <= SLOW_RISE) || PortChecks.keepsStandbysUp(situation)) {
      return Optional.empty();
    }
    List<Setting> settings =
        new ArrayList<>(List.of(Setting.server("rise", 1), Setting.server("downinter", "1s")));
    if (fallsLate) {
      settings.addAll(
          List.of(
              Setting.server("inter", "2s"),
              Setting.server("fastinter", "1s"),
              Setting.server("fall", 3)));
    }
    // The wait for a synchronous standby can hide the time of the checks. If only earlier advice
    // brings that wait, later advice shortens it.
    boolean waitIsAdvised =
        Stream.of("synchronous_mode", "synchronous_mode_strict")
            .anyMatch(key -> situation.settings().advised(Setting.Place.DYNAMIC, key).isPresent());
    Situation before =
        waitIsAdvised ? situation.with(List.of(Setting.dynamic("loop_wait", 1))) : situation;
    Situation after = before.with(settings);
    Predicate<StandardFailure> gains =
        failure -> {
          StandardFailure bounded = failure.waitsForLease() ? StandardFailure.POWER_LOSS : failure;
          return !after.worstCase(bounded).equals(before.worstCase(bounded));
        };
    return Optional.of(
        RuleResult.of(
                new Advice(
                    fallsLate
                        ? "HAProxy takes up to %s to give up the old primary"
                            .formatted(Timings.text(timings.fall()))
                        : "HAProxy takes up to %s to use a new primary"
                            .formatted(Timings.text(timings.rise())),
                    settings.stream()
                        .map(each -> each.name() + " " + each.value())
                        .collect(Collectors.joining(" ", "Set `", "` on the servers for writes.")),
                    "Each replica is checked once per second.",
                    settings))
            .predicting(Harm.AT_RISK, situation.slowFailures().stream().filter(gains).toList())
            .explaining(finding -> finding.isSlow() && gains.test(finding.failure())));
  }

  @Override
  public String source() {
    return Sources.haproxy("5.2-inter");
  }
}
