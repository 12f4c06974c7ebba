package dev.ordeal.environment.fault;

import dev.ordeal.environment.Component;

/**
 * A component gets no CPU time: the freezer for a whole node or member, SIGSTOP for one process.
 * Connections stay open without answers, clocks go on. In simulation its tasks are not scheduled.
 * Exercises code that assumes no time has passed since its last check. Healed by resuming it.
 */
public record Pause(Component component) implements Fault.OnComponent {
  @Override
  public FaultType type() {
    return FaultType.PAUSE;
  }
}
