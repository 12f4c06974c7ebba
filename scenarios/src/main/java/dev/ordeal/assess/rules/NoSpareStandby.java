package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.promises.Capability;
import java.util.Optional;

/** Strict mode commits nothing without its standbys, and a failover leaves one standby fewer. */
final class NoSpareStandby implements AdviceRule {
  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    long candidates = situation.synchronousCandidates();
    long needed = situation.neededStandbys();
    if (!situation.commitMode().isStrict() || situation.hasSpareStandby()) {
      return Optional.empty();
    }
    // Patroni waits for fewer standbys than the count if it has no more, but for at least one.
    if (candidates > 1 && situation.has(Capability.PATRONI)) {
      return Optional.of(
          RuleResult.of(fewer(needed, candidates))
              .warning(
                  "When any standby fails, commits stall until the agent has noticed",
                  "`replica-loss` measures the stall, but does not count it as a harm"));
    }
    return Optional.of(
        RuleResult.of(candidates > 1 ? fewer(needed, candidates) : more(situation))
            .predicting(Harm.NO_WRITES, StandardFailure.waitingForLease())
            .predicting(Harm.NO_WRITES, StandardFailure.REPLICA_LOSS));
  }

  private static Advice fewer(long needed, long candidates) {
    return new Advice(
        "`synchronous_node_count` is %d, and there are only %d standbys"
            .formatted(needed, candidates),
        "Set `synchronous_node_count: %d`.".formatted(candidates - 1),
        "A commit is on fewer nodes when it is acknowledged.",
        Setting.dynamic("synchronous_node_count", candidates - 1));
  }

  private static Advice more(Situation situation) {
    return situation.nodes() > 2
        ? new Advice(
            "strict synchronous mode needs every node that the tag `nosync` does not exclude",
            "Let at least three nodes be synchronous standbys.",
            "Commits may wait for a node that is further away.")
        : new Advice(
            "strict synchronous mode needs both of the two nodes",
            "Add a third node.",
            "One more server with a full copy of the data.",
            Setting.topology("nodes", 3));
  }

  @Override
  public String source() {
    return Sources.REPLICATION_MODES;
  }
}
