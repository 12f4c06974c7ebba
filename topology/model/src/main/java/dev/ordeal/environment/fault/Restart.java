package dev.ordeal.environment.fault;

import dev.ordeal.environment.Component;
import java.time.Duration;

/**
 * A clean stop, and a start after {@code down}; several of these make a rolling restart. Heals
 * itself.
 */
public record Restart(Component component, Duration down) implements Fault.OnComponent {
  @Override
  public FaultType type() {
    return FaultType.RESTART;
  }
}
