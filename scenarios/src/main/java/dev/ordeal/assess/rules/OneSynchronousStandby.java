package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.assess.input.UserFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Commits wait for one named standby until its member key has expired. */
final class OneSynchronousStandby implements AdviceRule {
  static final String PRICE_OF_QUORUM =
      "If a standby had not yet joined the quorum, the first commit after a failover waits for a"
          + " further `loop_wait`.";

  private static final Pattern SYNC_PATH = Pattern.compile("(?m)^[^#\\n]*\\s/(a|read-only-)?sync");

  /** In quorum mode no standby passes a health check for synchronous or asynchronous ones. */
  static boolean routesBySyncState(Situation situation) {
    return UserFile.ofKind(situation.subject().files(), UserFile.Kind.HAPROXY).stream()
        .anyMatch(file -> SYNC_PATH.matcher(file.text()).find());
  }

  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    boolean isSlow = situation.slowFailures().contains(StandardFailure.REPLICA_LOSS);
    // Otherwise the shorter `ttl` that a failover needs also ends this stall in time.
    boolean remains =
        situation
            .with(LongLease.settings(situation))
            .slowFailures()
            .contains(StandardFailure.REPLICA_LOSS);
    return RuleResult.of(advice(situation))
        .predicting(Harm.AT_RISK, StandardFailure.REPLICA_LOSS)
        .when(situation.isConfigurable() && situation.hasSpareStandby() && isSlow && remains);
  }

  private static Advice advice(Situation situation) {
    String cause = "commits wait for one particular standby";
    if (!situation.isAtLeast(4)) {
      return new Advice(
          cause,
          "Quorum mode avoids this, but needs Patroni 4; if you have that, add"
              + " `--patroni-version`.",
          "");
    }
    if (routesBySyncState(situation)) {
      return new Advice(
          cause,
          "Quorum mode avoids this; first change the health checks of `/sync` and `/async` to"
              + " `/quorum` or `/replica`.",
          "");
    }
    List<Setting> settings = new ArrayList<>();
    settings.add(Setting.dynamic("synchronous_mode", "quorum"));
    if (situation.commitMode().isStrict()) {
      settings.add(Setting.dynamic("synchronous_mode_strict", true));
    }
    return new Advice(
        cause,
        "Set `synchronous_mode: quorum`.",
        "A failover needs the answers of more standbys. " + PRICE_OF_QUORUM,
        settings);
  }

  @Override
  public String source() {
    return Sources.REPLICATION_MODES;
  }
}
