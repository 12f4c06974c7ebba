package dev.ordeal.language;

import dev.ordeal.analysis.Run;
import dev.ordeal.checks.Check;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import java.util.List;

/** Stands for a promise that the environment's route does not let Ordeal judge. */
public record NotJudged(String promise, String bound, String reason) implements Check {
  @Override
  public Verdict judge(Run run) {
    return new Verdict(
        promise, bound, Outcome.INCONCLUSIVE, "Not judged: " + reason + ".", List.of(), List.of());
  }
}
