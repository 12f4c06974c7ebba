package dev.ordeal.environment.fault;

import dev.ordeal.names.NodeName;

/**
 * A node's commands to archive and to restore WAL fail, or hang.
 *
 * @param hangs whether they wait until the fault is healed
 */
public record CutArchive(NodeName node, boolean hangs) implements Fault.OnNode {
  @Override
  public FaultType type() {
    return FaultType.CUT_ARCHIVE;
  }
}
