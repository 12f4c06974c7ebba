package dev.ordeal.environment.fault;

import dev.ordeal.names.NodeName;

/**
 * A program that is no member streams from a node's server and confirms what it receives. It runs
 * on that node, so faults of links do not affect it, and it ends with the node.
 *
 * @param name its {@code application_name}
 */
public record ForeignReceiver(NodeName node, String name, Kind kind) implements Fault.OnNode {
  /** Like {@code pg_receivewal} or like {@code pg_recvlogical}. */
  public enum Kind {
    PHYSICAL,
    LOGICAL
  }

  @Override
  public FaultType type() {
    return FaultType.FOREIGN_RECEIVER;
  }
}
