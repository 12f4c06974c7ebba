package dev.ordeal.engine;

import dev.ordeal.evidence.Event;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Whether the state that a step waits for was observed. */
sealed interface StepResult {
  /** The state was observed, or the step waits for none. */
  record Met() implements StepResult {}

  /** Another state was observed, which {@code detail} describes. */
  record Missed(String detail) implements StepResult {}

  /** The state could not be observed; {@code detail} names which answer is missing. */
  record Unknown(String detail) implements StepResult {}

  static StepResult met() {
    return new Met();
  }

  default boolean isMet() {
    return this instanceof Met;
  }

  /** The same result with a changed detail. */
  default StepResult withDetail(UnaryOperator<String> change) {
    return switch (this) {
      case Met met -> met;
      case Missed(String detail) -> new Missed(change.apply(detail));
      case Unknown(String detail) -> new Unknown(change.apply(detail));
    };
  }

  /** The event that ends the step with this result. */
  default Event.StepEnded event(long atNs, int index) {
    return switch (this) {
      case Met _ -> new Event.StepEnded(atNs, index, true, "");
      case Missed(String detail) -> new Event.StepEnded(atNs, index, false, detail);
      case Unknown(String detail) ->
          new Event.StepEnded(atNs, index, false, detail, Optional.of(true));
    };
  }
}
