package dev.ordeal.environment.fault;

import dev.ordeal.names.NodeName;

/** Lookups of other members fail on a node; its open connections continue. */
public record CutDns(NodeName node) implements Fault.OnNode {
  @Override
  public FaultType type() {
    return FaultType.CUT_DNS;
  }
}
