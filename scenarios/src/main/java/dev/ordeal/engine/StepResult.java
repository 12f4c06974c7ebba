package dev.ordeal.engine;

import dev.ordeal.evidence.Event;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Whether the state that a step waits for was observed. */
sealed interface StepResult {
  /** The state was observed, or the step waits for none. */
  record Met() implements StepResult {}

  /** Another state was observed, which {@code words} describes. */
  record Missed(String words) implements StepResult {}

  /** The state could not be observed; {@code words} says which answer is missing. */
  record Unknown(String words) implements StepResult {}

  static StepResult met() {
    return new Met();
  }

  default boolean isMet() {
    return this instanceof Met;
  }

  /** The same result with changed words. */
  default StepResult reworded(UnaryOperator<String> change) {
    return switch (this) {
      case Met met -> met;
      case Missed(String words) -> new Missed(change.apply(words));
      case Unknown(String words) -> new Unknown(change.apply(words));
    };
  }

  /** The event that ends the step with this result. */
  default Event.StepEnded event(long atNs, int index) {
    return switch (this) {
      case Met _ -> new Event.StepEnded(atNs, index, true, "");
      case Missed(String words) -> new Event.StepEnded(atNs, index, false, words);
      case Unknown(String words) ->
          new Event.StepEnded(atNs, index, false, words, Optional.of(true));
    };
  }
}
