package dev.ordeal.safety;

import dev.ordeal.checks.Outcome;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * What one run shows about one safety fact.
 *
 * @param value seconds without writes, lost writes, or primaries at once; empty if not observed
 * @param gap why the observation is incomplete; empty if it is complete or no reason was recorded
 */
public record ObservedFact(State state, OptionalDouble value, Optional<String> gap) {

  /** Whether there was a violation. A time without writes never is one. */
  public enum State {
    VIOLATED,
    CLEAR,
    UNKNOWN,
    NOT_RECORDED
  }

  static final ObservedFact NOT_RECORDED =
      new ObservedFact(State.NOT_RECORDED, OptionalDouble.empty(), Optional.empty());

  static ObservedFact of(
      boolean isViolated, boolean isComplete, OptionalDouble value, Optional<String> gap) {
    State state = isViolated ? State.VIOLATED : isComplete ? State.CLEAR : State.UNKNOWN;
    return new ObservedFact(state, state == State.UNKNOWN ? OptionalDouble.empty() : value, gap);
  }

  /** Whether the true value may be greater. */
  public boolean isLowerBound() {
    return value.isPresent() && isIncomplete();
  }

  long count() {
    return Math.round(value.orElse(0));
  }

  boolean isIncomplete() {
    return outcome() == Outcome.INCONCLUSIVE || gap.isPresent();
  }

  public Outcome outcome() {
    return switch (state) {
      case VIOLATED -> Outcome.FAIL;
      case CLEAR -> Outcome.PASS;
      case UNKNOWN, NOT_RECORDED -> Outcome.INCONCLUSIVE;
    };
  }

  /** The text for its state, without the gap. */
  public String text(String violated, String clear) {
    return switch (state) {
      case VIOLATED -> violated;
      case CLEAR -> clear;
      case UNKNOWN -> gap.isPresent() ? "not observed" : "unknown";
      case NOT_RECORDED -> "not recorded";
    };
  }
}
