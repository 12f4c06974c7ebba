package dev.ordeal.environment.fault;

import dev.ordeal.names.Internal;
import dev.ordeal.names.NodeName;

/**
 * Calls of a node's agent to the store, to other agents and to its server fail or take long. Only
 * the simulation can apply it.
 *
 * @param share of the calls of each affected kind, from 0 to 1
 */
@Internal
public record DisturbCalls(NodeName node, double share) implements Fault.OnNode {
  @Override
  public FaultType type() {
    return FaultType.DISTURB_CALLS;
  }
}
