package dev.ordeal.trials;

import dev.ordeal.checks.Outcome;
import dev.ordeal.engine.Judgement;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The result of one trial.
 *
 * @param folder its run folder
 * @param judgement empty if Ordeal could not run the trial
 * @param failure why it could not run; empty if it ran
 */
public record FinishedTrial(
    TrialSet set, long seed, Path folder, Optional<Judgement> judgement, String failure) {
  /** Whether it ran and every promise held. */
  public boolean held() {
    return judgement.filter(each -> each.outcome() == Outcome.PASS).isPresent();
  }
}
