package dev.ordeal.language;

import dev.ordeal.analysis.Run;
import dev.ordeal.checks.Check;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import java.util.List;

/**
 * Replaces the check of a promise that cannot be judged with the environment's route, and gives the
 * reason.
 */
public record NotJudged(String promise, String bound, String reason) implements Check {
  @Override
  public Verdict judge(Run run) {
    return new Verdict(
        promise, bound, Outcome.INCONCLUSIVE, "Not judged: " + reason + ".", List.of(), List.of());
  }
}
