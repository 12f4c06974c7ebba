package dev.ordeal.environment.fault;

import dev.ordeal.names.NodeName;

/** The Kubernetes node of a member is cordoned, and the member's pod is evicted. */
public record Drain(NodeName node) implements Fault.OnNode, Fault.OnKubernetes {
  @Override
  public FaultType type() {
    return FaultType.DRAIN;
  }
}
