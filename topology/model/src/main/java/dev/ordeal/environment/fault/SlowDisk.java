package dev.ordeal.environment.fault;

import dev.ordeal.environment.Component;
import java.time.Duration;

/**
 * Every fsync and fdatasync of a PostgreSQL node or a member of the store takes {@code fsync}
 * longer. Exercises slow commits and checkpoints; in the store, a member that answers late and
 * loses its leadership.
 */
public record SlowDisk(Component component, Duration fsync) implements Fault.OnComponent {
  @Override
  public FaultType type() {
    return FaultType.SLOW_DISK;
  }
}
