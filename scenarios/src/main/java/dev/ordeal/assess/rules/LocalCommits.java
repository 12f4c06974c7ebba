package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Setting;
import java.util.Optional;

/** Synchronous mode protects only commits that wait for a standby to flush them. */
final class LocalCommits implements AdviceRule {
  private static final String NAME = "synchronous_commit";

  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    String value = situation.settings().parameter(NAME).orElse("on");
    boolean isSynchronous = situation.commitMode().isSynchronous();
    if (value.equals("remote_write")) {
      return diagnosis("`synchronous_commit: remote_write` does not wait for a standby's disk")
          .risking(
              "When the primary and its standby lose power together, acknowledged writes are lost",
              situation.objective().allowsNoLoss(),
              "no standard failure cuts the power of two nodes")
          .when(isSynchronous);
    }
    return diagnosis("`synchronous_commit` does not wait for a standby")
        .predicting(Harm.LOST_WRITES, StandardFailure.LAGGING_REPLICATION)
        .explaining(finding -> finding.harm() == Harm.LOST_WRITES)
        .when(value.equals("local") || situation.settings().isOff(NAME));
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
