package dev.ordeal.environment.fault;

import dev.ordeal.names.NodeName;

/**
 * The data volume of a node is full: every further allocation fails with ENOSPC. In containers a
 * ballast file fills the size-limited volume. Healed by removing the file.
 */
public record FillDisk(NodeName node) implements Fault.OnNode {
  @Override
  public FaultType type() {
    return FaultType.FILL_DISK;
  }
}
