package dev.ordeal.assess.advice;

import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.input.Setting;
import java.util.List;

/**
 * Advises against a {@code synchronous_commit} that does not wait for a standby. Synchronous mode
 * protects only commits that wait.
 */
final class LocalCommits implements AdviceRule {
  private static final String PARAMETER = "postgresql.parameters.synchronous_commit";

  @Override
  public boolean explains(Finding finding, Situation situation) {
    return finding.harm() == Harm.LOST_WRITES
        && situation
            .subject()
            .dynamic(PARAMETER)
            .filter(List.of("local", "off", "false")::contains)
            .isPresent();
  }

  @Override
  public Advice advice(Situation situation) {
    return new Advice(
        "`synchronous_commit` does not wait for a standby",
        "Set `synchronous_commit: on`.",
        "Each commit waits for a round trip to a standby.",
        Setting.dynamic(PARAMETER, "on"));
  }
}
