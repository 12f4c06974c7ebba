package dev.ordeal.environment.fault;

import dev.ordeal.environment.Component;

/** All processes of a member together get at most {@code share} of one CPU. */
public record LimitCpu(Component component, double share) implements Fault.OnComponent {
  @Override
  public FaultType type() {
    return FaultType.LIMIT_CPU;
  }
}
