package dev.ordeal.environment.fault;

import dev.ordeal.environment.Component;

/**
 * A node or store member is killed and loses its volume. Healing starts it empty; a store member
 * that its cluster would refuse is first removed and added again, as an operator has to do.
 */
public record Wipe(Component component) implements Fault.OnComponent {
  @Override
  public FaultType type() {
    return FaultType.WIPE;
  }
}
