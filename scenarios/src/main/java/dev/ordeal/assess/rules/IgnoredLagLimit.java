package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.environment.configuration.HaproxyCheck;
import dev.ordeal.environment.configuration.HaproxyFile;
import dev.ordeal.environment.configuration.HaproxyFile.Section;
import dev.ordeal.environment.configuration.ProxyModel;
import java.util.Optional;

/** Patroni silently drops a {@code lag} in a health check that it cannot read as a size. */
final class IgnoredLagLimit implements AdviceRule {
  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    return situation.subject().files().stream()
        .flatMap(file -> HaproxyFile.withServers(file.sections()))
        .flatMap(section -> diagnose(section).stream())
        .findFirst();
  }

  private static Optional<RuleResult> diagnose(Section section) {
    HaproxyCheck check = HaproxyCheck.of(section);
    return new ProxyModel.Request(check.path(), check.passing())
        .ignoredLag()
        // HAProxy fills in variables and expressions.
        .filter(lag -> check.asksForReplicas() && !lag.matches(".*(\\$|%\\[).*"))
        .map(lag ->
            RuleResult.of(
                    new Advice(
                        "Patroni ignores `lag=%s` in the check of `%s` (%s)"
                            .formatted(lag, section.name(), section.position()),
                        "Write the size in bytes, or with exactly `kB`, `MB`, `GB` or `TB`.",
                        "A replica that lags by more gets no reads."))
                .warning(
                    "Reads go to a replica however far it lags",
                    "the clients of the standard failures only write"));
  }

  @Override
  public String source() {
    return Sources.REST_API;
  }
}
