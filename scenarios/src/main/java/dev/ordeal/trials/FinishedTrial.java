package dev.ordeal.trials;

import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.engine.Judgement;
import dev.ordeal.safety.OutageFigures;
import dev.ordeal.safety.RunSafety;
import dev.ordeal.safety.SafetyFinding;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The result of one trial.
 *
 * @param folder its run folder
 * @param judgement empty if Ordeal could not run the trial
 * @param failure why it could not run; empty if it ran
 */
public record FinishedTrial(
    TrialSet set,
    long seed,
    Path folder,
    Optional<Judgement> judgement,
    String failure,
    RunSafety safety) {

  /** A trial whose safety facts are not known. */
  public FinishedTrial(
      TrialSet set, long seed, Path folder, Optional<Judgement> judgement, String failure) {
    this(set, seed, folder, judgement, failure, RunSafety.UNKNOWN);
  }

  /** The safety facts of {@code trials} together. */
  public static List<SafetyFinding> safetyOf(List<FinishedTrial> trials) {
    return RunSafety.headlines(trials.stream().map(FinishedTrial::safety).toList());
  }

  /** Whether it ran and every promise held. */
  public boolean held() {
    return judgement.filter(each -> each.outcome() == Outcome.PASS).isPresent();
  }

  /** Empty if it could not run. */
  List<Verdict> verdicts() {
    return judgement.map(Judgement::verdicts).orElse(List.of());
  }

  /** The time without writes, promised or not, followed by its parts. */
  public List<Figure> outage() {
    return OutageFigures.of(verdicts(), safety);
  }
}
