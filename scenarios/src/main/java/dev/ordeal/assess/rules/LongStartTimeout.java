package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.ClusterSettings;
import dev.ordeal.assess.advice.Diagnosis;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.promises.Capability;
import java.util.Optional;

/**
 * After a crash, Patroni waits {@code primary_start_timeout} for the recovery before it fails over.
 */
final class LongStartTimeout implements AdviceRule {
  private static final long USUAL = 300;

  @Override
  public Optional<Diagnosis> diagnose(Situation situation) {
    ClusterSettings settings = situation.settings();
    Optional<Long> current = settings.number("primary_start_timeout");
    Optional<Long> old = settings.number("master_start_timeout");
    long timeout = current.or(() -> old).orElse(USUAL);
    String key =
        situation.isOlderThan(3) || (current.isEmpty() && old.isPresent())
            ? "master_start_timeout"
            : "primary_start_timeout";
    double rest = situation.worstCase(StandardFailure.SERVER_CRASH).orElse(0.0);
    long advised = (long) (situation.objective().rto().orElse(0.0) - rest);
    return Diagnosis.of(
            new Advice(
                "Patroni waits for the `primary_start_timeout` of %d s".formatted(timeout),
                "Set `%s: %d`.".formatted(key, advised),
                "A crash whose recovery takes longer causes a failover"
                    + (situation.commitMode().isSynchronous() ? "." : ", which can lose writes."),
                Setting.dynamic(key, advised)))
        .warning(
            "When the recovery from a crash is slow, writes resume later than the RTO",
            "the small database of a copy recovers at once")
        .when(
            situation.has(Capability.PATRONI)
                && situation.has(Capability.REPLICA)
                && settings.areKnown()
                && advised > 0
                && situation.objective().isExceededBy(timeout + rest));
  }

  @Override
  public String source() {
    return Sources.DYNAMIC_SETTINGS;
  }
}
