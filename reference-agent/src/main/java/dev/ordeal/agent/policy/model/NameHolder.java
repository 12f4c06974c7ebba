package dev.ordeal.agent.policy.model;

/** Who holds the keys in the store that carry this node's name. */
public enum NameHolder {
  /** This agent, an earlier agent of this node, or nobody. */
  THIS_NODE,
  /** Possibly another running node. The keys are left alone until their lease expires. */
  UNKNOWN,
  /** Another running node. */
  ANOTHER_NODE
}
