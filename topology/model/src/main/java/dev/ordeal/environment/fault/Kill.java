package dev.ordeal.environment.fault;

import dev.ordeal.environment.Component;

/**
 * A process is killed by SIGKILL while its host keeps running: its connections are reset, its port
 * refuses new ones. In simulation its tasks are killed and its peers get a reset. Exercises fast
 * failure detection. Healed by starting it again.
 */
public record Kill(Component component) implements Fault.OnComponent {
  @Override
  public FaultType type() {
    return FaultType.KILL;
  }
}
