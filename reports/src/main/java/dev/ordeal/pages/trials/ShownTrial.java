package dev.ordeal.pages.trials;

import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.safety.SafetyFinding;
import java.util.List;
import java.util.Optional;

/**
 * One trial as the overview page of many trials shows it.
 *
 * @param page where its own page is, relative to this one; empty if its run folder was not kept
 * @param measured the figure that is drawn, followed by its parts if there are any, such as the
 *     phases of an outage; empty if nothing was measured
 */
public record ShownTrial(
    long seed,
    Optional<String> page,
    Outcome outcome,
    List<Figure> measured,
    List<SafetyFinding> safety) {
  public ShownTrial {
    measured = List.copyOf(measured);
  }

  Optional<Figure> figure() {
    return measured.stream().findFirst().filter(Figure::hasValue);
  }

  /** The value of the figure; 0 if nothing was measured. */
  double value() {
    return figure().map(Figure::value).orElse(0.0);
  }

  boolean isLowerBound() {
    return figure().filter(Figure::isLowerBound).isPresent();
  }
}
