package dev.ordeal.environment.fault;

import dev.ordeal.environment.Component;

/**
 * A clean stop by SIGTERM, as at a planned shutdown. Exercises the planned switchover. Healed by
 * starting it again.
 */
public record Stop(Component component) implements Fault.OnComponent {
  @Override
  public FaultType type() {
    return FaultType.STOP;
  }
}
