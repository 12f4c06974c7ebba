package dev.ordeal.environment.fault;

import dev.ordeal.environment.Link;
import java.time.Duration;
import java.util.List;

/**
 * Delays all data on the links, in each direction by {@code latency} plus or minus up to {@code
 * jitter}. Exercises timeouts and the order of answers. Healed at once; data in transit still
 * arrives.
 */
public record Slow(List<Link> links, Duration latency, Duration jitter) implements Fault.OnLinks {
  public Slow {
    links = List.copyOf(links);
  }

  @Override
  public FaultType type() {
    return FaultType.SLOW;
  }
}
