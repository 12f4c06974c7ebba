package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.ClusterSettings;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.input.UserFile;
import dev.ordeal.environment.configuration.PatroniModes;
import java.util.Optional;

/** A standby that delays its replay has to catch up before it can be promoted. */
final class DelayedCandidate implements AdviceRule {
  /** Patroni drops this parameter from {@code postgresql.parameters}. */
  private static final String PATH = "postgresql.recovery_conf.recovery_min_apply_delay";

  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    return situation.settings().nodes().stream()
        .filter(node -> isDelayed(node) && !isExcluded(node, situation.settings()))
        .findFirst()
        .map(node ->
            RuleResult.of(
                    new Advice(
                        "%s has `recovery_min_apply_delay`, but can be promoted"
                            .formatted(node.path()),
                        "Remove the delay or, if enough other nodes remain, give that node the tags"
                            + " `nofailover` and `nosync`.",
                        "One candidate fewer."))
                .warning(
                    "When the delayed standby is chosen, writes wait until it has replayed its"
                        + " backlog",
                    "the backlog of a copy is only as old as the run"));
  }

  private static boolean isDelayed(UserFile node) {
    return node.patroni()
        .flatMap(file -> file.setting(PATH))
        .filter(delay -> delay.matches("0*[1-9].*"))
        .isPresent();
  }

  private static boolean isExcluded(UserFile node, ClusterSettings settings) {
    return settings.local(node, "tags.nofailover").filter(PatroniModes::isTrue).isPresent()
        || settings.local(node, "tags.failover_priority").filter("0"::equals).isPresent();
  }

  @Override
  public String source() {
    return Sources.REPLICATION;
  }
}
