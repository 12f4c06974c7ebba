package dev.ordeal.environment.fault;

import dev.ordeal.names.NodeName;
import java.time.Duration;

/** Each of a node's commands to archive or to restore a file takes {@code delay} longer. */
public record SlowArchive(NodeName node, Duration delay) implements Fault.OnNode {
  @Override
  public FaultType type() {
    return FaultType.SLOW_ARCHIVE;
  }
}
