package dev.ordeal.engine;

import dev.ordeal.evidence.Event;
import dev.ordeal.names.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Whether the state that a step waits for was observed. A result that is not met has the nodes that
 * its detail is about.
 */
sealed interface StepResult {
  /** The state was observed, or the step waits for none. */
  record Met() implements StepResult {}

  /** Another state was observed, which {@code detail} describes. */
  record Missed(String detail, List<NodeName> nodes) implements StepResult {
    Missed(String detail, NodeName... nodes) {
      this(detail, List.of(nodes));
    }
  }

  /** The state could not be observed; {@code detail} names which answer is missing. */
  record Unknown(String detail, List<NodeName> nodes) implements StepResult {
    Unknown(String detail, NodeName... nodes) {
      this(detail, List.of(nodes));
    }
  }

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
      case Missed(String detail, var nodes) -> new Missed(change.apply(detail), nodes);
      case Unknown(String detail, var nodes) -> new Unknown(change.apply(detail), nodes);
    };
  }

  /** The event that ends the step with this result. */
  default Event.StepEnded event(long atNs, int index) {
    return switch (this) {
      case Met _ -> new Event.StepEnded(atNs, index, true, "");
      case Missed(String detail, var nodes) ->
          new Event.StepEnded(atNs, index, false, detail, Optional.empty(), names(nodes));
      case Unknown(String detail, var nodes) ->
          new Event.StepEnded(atNs, index, false, detail, Optional.of(true), names(nodes));
    };
  }

  private static Optional<List<String>> names(List<NodeName> nodes) {
    return Optional.of(nodes.stream().map(NodeName::value).toList());
  }
}
