package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.ClusterSettings;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.promises.Capability;
import java.util.List;
import java.util.Optional;

/** A lagging replica is promoted without the last commits. */
final class AsynchronousReplication implements AdviceRule {
  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    // Patroni 3 reads `quorum` as off.
    boolean quorum =
        situation.hasSpareStandby()
            && situation.isAtLeast(4)
            && !OneSynchronousStandby.routesBySyncState(situation);
    return RuleResult.of(
            new Advice(
                cause(situation),
                "Set `synchronous_mode: %s`.".formatted(quorum ? "quorum" : "true"),
                "Each commit waits for a round trip to a standby. "
                    + (quorum
                        ? OneSynchronousStandby.PRICE_OF_QUORUM
                        : "If that standby fails, commits stall for up to `ttl`."),
                Setting.dynamic("synchronous_mode", quorum ? "quorum" : "true")))
        .predicting(Harm.LOST_WRITES, StandardFailure.LAGGING_REPLICATION)
        // Without a second standby, the advice cannot include strict mode, and so leaves this harm.
        .predicting(
            Harm.LOST_WRITES,
            situation.objective().rpo().isPresent() && situation.synchronousCandidates() < 2
                ? List.of(StandardFailure.LONE_PRIMARY)
                : List.of())
        .explaining(finding -> finding.harm() == Harm.LOST_WRITES)
        .when(
            situation.isConfigurable()
                && !situation.commitMode().isSynchronous()
                && situation.has(Capability.REPLICA));
  }

  private static String cause(Situation situation) {
    ClusterSettings settings = situation.settings();
    if (settings.written("synchronous_mode").filter("quorum"::equalsIgnoreCase).isPresent()) {
      return "Patroni before version 4 reads `synchronous_mode: quorum` as off";
    }
    return settings.parameter("synchronous_standby_names").filter(s -> !s.isEmpty()).isPresent()
        ? "without `synchronous_mode`, Patroni can promote a standby for which"
            + " `synchronous_standby_names` did not wait"
        : "replication is asynchronous";
  }

  @Override
  public String source() {
    return Sources.REPLICATION_MODES;
  }
}
