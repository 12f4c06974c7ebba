package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.environment.SynchronousCommit;
import java.util.Optional;
import java.util.function.Predicate;

/** Synchronous mode protects only commits that wait for a standby to flush them. */
final class LocalCommits implements AdviceRule {
  private static final String NAME = "synchronous_commit";

  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    return where(situation, value -> !SynchronousCommit.of(value).waitsForStandbys())
        .or(() -> Optional.of("").filter(_ -> situation.settings().isOff(NAME)))
        .map(node ->
            diagnosis("`synchronous_commit` does not wait for a standby" + node)
                .predicting(Harm.LOST_WRITES, StandardFailure.LAGGING_REPLICATION)
                .explaining(finding -> finding.harm() == Harm.LOST_WRITES))
        .or(() ->
            where(situation, "remote_write"::equals)
                .filter(_ -> situation.commitMode().isSynchronous())
                .map(node ->
                    diagnosis(
                            "`synchronous_commit: remote_write` does not wait for a standby's disk"
                                + node)
                        .risking(
                            "When the primary and its standby lose power together, acknowledged"
                                + " writes are lost",
                            situation.objective().allowsNoLoss(),
                            "no standard failure cuts the power of two nodes")));
  }

  /** Present if any node has such a value; it names the node unless all have. */
  private static Optional<String> where(Situation situation, Predicate<String> test) {
    return situation
        .settings()
        .oddNode("postgresql.parameters." + NAME, "on", test)
        .map(file -> " on the node of " + file)
        .or(() -> situation.settings().parameter(NAME).filter(test).map(_ -> ""));
  }

  private static RuleResult diagnosis(String cause) {
    return RuleResult.of(
        new Advice(
            cause,
            "Set `synchronous_commit: on`.",
            "Each commit waits for a standby's disk.",
            Setting.dynamic("postgresql.parameters." + NAME, "on")));
  }

  @Override
  public String source() {
    return Sources.WAL;
  }
}
