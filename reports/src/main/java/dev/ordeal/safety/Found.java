package dev.ordeal.safety;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.promises.Promises;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The result of one promise in one trial.
 *
 * @param value in the unit of the promise; empty if it is unknown
 * @param atLeast present if the value is a lower bound; never before version 4
 */
public record Found(Outcome outcome, OptionalDouble value, Optional<Boolean> atLeast) {
  static final Found UNKNOWN = new Found(Outcome.INCONCLUSIVE, OptionalDouble.empty());

  public Found {
    if (!Double.isFinite(value.orElse(0))) {
      throw new IllegalArgumentException("invalid measured value: " + value.getAsDouble());
    }
  }

  /** With an exact value, or none. */
  public Found(Outcome outcome, OptionalDouble value) {
    this(outcome, value, Optional.empty());
  }

  @JsonIgnore
  public boolean isLowerBound() {
    return atLeast.orElse(false);
  }

  /** The value, with its certainty. */
  public Figure figure(String unit) {
    return figure(value.orElse(Double.NaN), unit, atLeast);
  }

  Found withViolationOf(Found other) {
    if (other.outcome != Outcome.FAIL) {
      return this;
    }
    Found greater = other.value.orElse(-1) > value.orElse(-1) ? other : this;
    return new Found(Outcome.FAIL, greater.value, greater.atLeast);
  }

  /** The outcome of {@code verdict}, with the figure that was compared with the bound. */
  public static Found of(Verdict verdict) {
    Optional<Figure> figure = Promises.comparedFigure(verdict);
    return new Found(
        verdict.outcome(),
        figure.stream().mapToDouble(Figure::value).findFirst(),
        figure.filter(Figure::isLowerBound).map(_ -> true));
  }

  public static Figure figure(double value, String unit, Optional<Boolean> isLowerBound) {
    var exact = new Figure("", value, unit);
    return isLowerBound.orElse(false) ? exact.asLowerBound() : exact;
  }
}
