package dev.ordeal.assess.advice;

import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.input.Setting;

/**
 * Advises {@code use_pg_rewind} if a former primary does not rejoin. A former primary has WAL that
 * its successor lacks.
 */
final class NoRewind implements AdviceRule {
  private static final String KEY = "postgresql.use_pg_rewind";

  @Override
  public boolean explains(Finding finding, Situation situation) {
    return situation.isConfigurable()
        && !situation.subject().isOn(KEY)
        && finding.harm() == Harm.NOT_RECOVERED
        && finding.failure().waitsForLease();
  }

  @Override
  public Advice advice(Situation situation) {
    return new Advice(
        situation.presumably("the old primary cannot rejoin without `use_pg_rewind`"),
        "Set `postgresql.use_pg_rewind: true`.",
        "It needs `wal_log_hints` or data checksums. A rewind discards the commits that only the"
            + " old primary has.",
        Setting.dynamic(KEY, true));
  }
}
