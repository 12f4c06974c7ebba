package dev.ordeal.environment.fault;

import dev.ordeal.environment.Component;

/** A member may use only {@code spareBytes} more memory than it does now. */
public record LimitMemory(Component component, long spareBytes) implements Fault.OnComponent {
  @Override
  public FaultType type() {
    return FaultType.LIMIT_MEMORY;
  }
}
