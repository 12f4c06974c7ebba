package dev.ordeal.environment.fault;

import dev.ordeal.names.NodeName;
import java.time.Duration;

/**
 * The wall clock of a node is off by {@code offset}; its monotonic clock is not. In containers by
 * libfaketime, which has no effect on Go programs, so only nodes can be skewed. Exercises deadlines
 * that depend on the wall clock.
 */
public record Skew(NodeName node, Duration offset) implements Fault.OnNode {
  @Override
  public FaultType type() {
    return FaultType.SKEW;
  }
}
