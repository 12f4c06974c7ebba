package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.input.Setting;
import java.util.Optional;

/**
 * {@code pg_rewind} needs data checksums or {@code wal_log_hints}, which Patroni sets by default.
 */
final class RewindWithoutHints implements AdviceRule {
  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    Optional<Boolean> checksums = situation.facts().dataChecksums();
    var advice =
        new Advice(
            "`pg_rewind` needs `wal_log_hints` or data checksums",
            "Set `wal_log_hints: on`.",
            "More WAL, and a restart of each server.",
            Setting.dynamic("postgresql.parameters.wal_log_hints", "on"));
    RuleResult diagnosis =
        checksums.isPresent()
            ? NoRewind.notRewound(advice).predictingOnlyIf(!NoRewind.reinitializes(situation))
            : RuleResult.of(advice)
                .warning(
                    "Unless the cluster has data checksums, the old primary cannot rejoin",
                    "the files do not tell; add `--data-checksums`");
    return diagnosis.when(
        situation.settings().isOn(NoRewind.KEY)
            && situation.settings().isOff("wal_log_hints")
            && !checksums.orElse(false));
  }

  @Override
  public String source() {
    return Sources.PG_REWIND;
  }
}
