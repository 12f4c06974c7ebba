package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.ClusterSettings;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.input.Setting;
import java.util.Optional;

/** Patroni cannot create a permanent logical slot below {@code wal_level: logical}. */
final class SlotsWithoutDecoding implements AdviceRule {
  private static final String WAL_LEVEL = "postgresql.parameters.wal_level";

  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    ClusterSettings settings = situation.settings();
    boolean hasLogicalSlot = settings.slots().stream().anyMatch(slot -> slot.has("plugin"));
    return RuleResult.of(
            new Advice(
                "a permanent logical slot needs `wal_level: logical`",
                "Set `wal_level: logical`.",
                "More WAL, and a restart of each server.",
                Setting.dynamic(WAL_LEVEL, "logical")))
        .warning(
            "The slot cannot be created, so its consumer receives no changes",
            "the consumer cannot start, even without a failure")
        .when(
            hasLogicalSlot
                && settings.isKnown(WAL_LEVEL)
                && settings.dynamic(WAL_LEVEL).filter("logical"::equals).isEmpty());
  }

  @Override
  public String source() {
    return Sources.WAL;
  }
}
