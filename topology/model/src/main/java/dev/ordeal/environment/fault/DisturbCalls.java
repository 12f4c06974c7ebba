package dev.ordeal.environment.fault;

import dev.ordeal.names.NodeName;
import java.util.Optional;

/**
 * Calls of a node's agent to the store, to other agents and to its server fail or take long. Only
 * the simulation can apply it.
 *
 * @param share of the calls of each affected kind, from 0 to 1
 * @param only these calls are refused, and no others disturbed
 */
public record DisturbCalls(NodeName node, double share, Optional<Calls> only)
    implements Fault.OnNode {
  /** Calls that can be refused alone. */
  public enum Calls {
    /** As by {@code pre_promote}. */
    PROMOTIONS,
    /** The server exits at once, as with an error in its configuration. */
    STARTS
  }

  @Override
  public FaultType type() {
    return FaultType.DISTURB_CALLS;
  }
}
