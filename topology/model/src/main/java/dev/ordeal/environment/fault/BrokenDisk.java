package dev.ordeal.environment.fault;

import dev.ordeal.environment.Component;

/** The disk of a node or store member blocks all writes, or else fails with I/O errors. */
public record BrokenDisk(Component component, boolean hangs) implements Fault.OnComponent {
  @Override
  public FaultType type() {
    return hangs ? FaultType.HANG_DISK : FaultType.FAIL_DISK;
  }
}
