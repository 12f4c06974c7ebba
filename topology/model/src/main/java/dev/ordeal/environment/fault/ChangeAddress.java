package dev.ordeal.environment.fault;

import dev.ordeal.environment.Component;

/** Nodes and store members reach a member only after they have looked up its name again. */
public record ChangeAddress(Component component) implements Fault.OnComponent {
  @Override
  public FaultType type() {
    return FaultType.CHANGE_ADDRESS;
  }
}
