package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.ClusterSettings;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.environment.configuration.PatroniModes;
import dev.ordeal.promises.Capability;
import java.util.Optional;

/** A replica that was down cannot catch up if the primary has removed the WAL that it needs. */
final class ShortWalRetention implements AdviceRule {
  private static final long ENOUGH_MEGABYTES = 1024;
  private static final long USUAL_KEEP_SIZE = 128;
  private static final String COPIED_ANEW =
      "When a replica is down for long, it has to be copied again";
  private static final String SLOT_LIMIT = "max_slot_wal_keep_size";

  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    ClusterSettings settings = situation.settings();
    if (!settings.isKnown("postgresql.use_slots")
        || !situation.has(Capability.REPLICA)
        || hasArchive(situation)) {
      return Optional.empty();
    }
    long kept =
        settings
            .megabytes("wal_keep_size")
            .or(() -> settings.number("postgresql.parameters.wal_keep_segments").map(n -> n * 16))
            .orElse(USUAL_KEEP_SIZE);
    Optional<Long> slotLimit = settings.megabytes(SLOT_LIMIT).filter(limit -> limit >= 0);
    if (situation.isOlderThan(4)) {
      return RuleResult.of(
              new Advice(
                  "Patroni before version 4 drops its slot at once, which leaves %d MB of WAL"
                      .formatted(kept),
                  "Set `wal_keep_size` to what the disk can spare, at least `1GB`.",
                  "Each node keeps that much WAL at all times."))
          .warning(COPIED_ANEW, "a copy has Ordeal's own `wal_keep_size`")
          .when(kept < ENOUGH_MEGABYTES);
    }
    String price = "A replica that is down makes the primary keep its WAL; watch the free space.";
    if (settings
        .dynamic("postgresql.use_slots")
        .filter(on -> !PatroniModes.isTrue(on))
        .isPresent()) {
      return diagnosis(
          kept,
          new Advice(
              "without `use_slots`, the primary keeps only %d MB of WAL".formatted(kept),
              "Set `postgresql.use_slots: true`.",
              price,
              Setting.dynamic("postgresql.use_slots", true)));
    }
    if (settings.dynamic("member_slots_ttl").filter(ttl -> ttl.matches("0\\s*\\D*")).isPresent()) {
      return diagnosis(
          kept,
          new Advice(
              "`member_slots_ttl: 0` drops its slot at once, which leaves %d MB of WAL"
                  .formatted(kept),
              "Set `member_slots_ttl: 30min`.",
              price,
              Setting.dynamic("member_slots_ttl", "30min")));
    }
    return slotLimit.flatMap(limit ->
        diagnosis(
            Math.max(kept, limit),
            new Advice(
                "`%s` gives up its slot after %d MB of WAL".formatted(SLOT_LIMIT, limit),
                "Set `%s` to what the disk can spare, such as `10GB`.".formatted(SLOT_LIMIT),
                price,
                Setting.dynamic("postgresql.parameters." + SLOT_LIMIT, "10GB"))));
  }

  private static boolean hasArchive(Situation situation) {
    return situation.has(Capability.ARCHIVE)
        || situation.settings().dynamic("postgresql.recovery_conf.restore_command").isPresent();
  }

  private static Optional<RuleResult> diagnosis(long kept, Advice advice) {
    // Under load, even a running standby can fall that far behind.
    RuleResult diagnosis =
        RuleResult.of(advice)
            .explaining(finding -> finding.is(StandardFailure.LONG_REPLICA_OUTAGE, Harm.NO_WRITES));
    return (kept <= USUAL_KEEP_SIZE
            ? diagnosis.predicting(Harm.NOT_RECOVERED, StandardFailure.LONG_REPLICA_OUTAGE)
            : diagnosis.warning(COPIED_ANEW, "the clients of a copy do not write that much"))
        .when(kept < ENOUGH_MEGABYTES);
  }

  @Override
  public String source() {
    return Sources.REPLICATION;
  }
}
