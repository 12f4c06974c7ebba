package dev.ordeal.environment.fault;

import dev.ordeal.names.NodeName;

/**
 * The store revokes a node's lease early and deletes its keys: the member key, and the leader key
 * if the node is the leader. A stuck store member can do that to valid leases, and so can an
 * operator. Exercises leader uniqueness: a lease does not fence the old leader. Nothing to heal:
 * the agents have to repair it.
 */
public record RevokeLease(NodeName node) implements Fault.OnNode {
  @Override
  public FaultType type() {
    return FaultType.REVOKE_LEASE;
  }
}
