package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.environment.configuration.PatroniModes;
import dev.ordeal.promises.Capability;
import java.nio.file.Path;
import java.util.Optional;

/** A former primary has WAL that its successor lacks, and cannot follow it without a rewind. */
final class NoRewind implements AdviceRule {
  static final String KEY = "postgresql.use_pg_rewind";

  /** Whether a diverged node is copied again if it cannot be rewound. */
  static boolean reinitializes(Situation situation) {
    return situation.settings().isOn("postgresql.remove_data_directory_on_diverged_timelines");
  }

  /** The diagnosis of any reason for which the old primary is not rewound. */
  static RuleResult notRewound(Advice advice) {
    return RuleResult.of(advice)
        .predicting(Harm.NOT_RECOVERED, StandardFailure.LAGGING_REPLICATION)
        .explaining(
            finding -> finding.harm() == Harm.NOT_RECOVERED && finding.failure().waitsForLease());
  }

  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    Optional<Path> odd =
        situation.settings().oddNode(KEY, "false", value -> !PatroniModes.isTrue(value));
    return notRewound(
            new Advice(
                situation.presumably(
                    "the old primary cannot rejoin without `use_pg_rewind`"
                        + odd.map(file -> " on the node of " + file).orElse("")),
                "Set `postgresql.use_pg_rewind: true`.",
                "A rewind discards the commits that only the old primary has.",
                Setting.dynamic(KEY, true)))
        .predictingOnlyIf(situation.settings().isKnown(KEY) && !reinitializes(situation))
        .when(
            situation.isConfigurable()
                && situation.has(Capability.REPLICA)
                && (odd.isPresent() || !situation.settings().isOn(KEY)));
  }

  @Override
  public String source() {
    return Sources.REPLICATION_MODES;
  }
}
