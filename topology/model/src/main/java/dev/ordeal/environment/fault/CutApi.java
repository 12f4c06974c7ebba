package dev.ordeal.environment.fault;

import dev.ordeal.names.NodeName;

/** A member's pod cannot reach the API server of Kubernetes; all its other traffic passes. */
public record CutApi(NodeName node) implements Fault.OnNode, Fault.OnKubernetes {
  @Override
  public FaultType type() {
    return FaultType.CUT_API;
  }
}
