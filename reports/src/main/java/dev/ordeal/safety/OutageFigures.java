package dev.ordeal.safety;

import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Verdict;
import java.util.List;

/**
 * Selects the figures on a run's time without writes, so that terminal, pages and result files all
 * state the same ones.
 */
public final class OutageFigures {
  public static final String PROMISE = "writes-out";
  public static final String LENGTH = "writes out";

  private OutageFigures() {}

  /** The figures of the promise, the length first; without them, only the safety fact. */
  public static List<Figure> of(List<Verdict> verdicts, RunSafety safety) {
    return verdicts.stream()
        .filter(verdict -> verdict.promise().equals(PROMISE) && !verdict.figures().isEmpty())
        .map(Verdict::figures)
        .findFirst()
        .orElseGet(() -> List.of(figure(safety.outage())));
  }

  public static Figure length(List<Verdict> verdicts, RunSafety safety) {
    return of(verdicts, safety).getFirst();
  }

  static Figure figure(ObservedFact outage) {
    var figure = new Figure(LENGTH, outage.value().orElse(Double.NaN), "s");
    return outage.isLowerBound() ? figure.asLowerBound() : figure;
  }
}
