package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.input.UserFile;
import dev.ordeal.environment.configuration.HaproxyCheck;
import dev.ordeal.environment.configuration.HaproxyFile;
import dev.ordeal.environment.configuration.HaproxyRoles;
import dev.ordeal.yaml.Problems;
import java.util.Optional;

/** The section for reads has a health check that no replica passes. */
final class WrongReadCheck implements AdviceRule {
  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    return UserFile.ofKind(situation.subject().files(), UserFile.Kind.HAPROXY).stream()
        .map(file -> HaproxyFile.read(file.path().toString(), file.text(), new Problems()))
        .flatMap(
            all -> HaproxyRoles.writes(all).flatMap(each -> HaproxyRoles.reads(all, each)).stream())
        .filter(section -> HaproxyCheck.of(section).asksForPrimary())
        .findFirst()
        .map(section ->
            RuleResult.of(
                    new Advice(
                        "only the primary passes the check of `%s` (%s)"
                            .formatted(section.name(), section.position()),
                        "Check `GET /replica` there.",
                        "Reads can return older data."))
                .warning(
                    "Reads go to the primary, and fail with it",
                    "the clients of the standard failures only write"));
  }

  @Override
  public String source() {
    return Sources.REST_API;
  }
}
