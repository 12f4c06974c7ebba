package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.MemberRole;

/**
 * This node's role as in its member key. The cycle's task derives it from its observations, but a
 * job that stops a primary changes it at once: peers that saw a primary beside the released key
 * would not join the leader race. A cycle that observed the server before that must not revert it.
 */
final class PublishedRole {
  private MemberRole current = MemberRole.UNINITIALIZED;
  private long demotions;

  synchronized MemberRole current() {
    return current;
  }

  /** The number of demotions so far; read it before observing the server. */
  synchronized long demotions() {
    return demotions;
  }

  /** The server accepts no more writes. */
  synchronized void demoted() {
    current = MemberRole.DEMOTED;
    demotions++;
  }

  /**
   * Takes the role that a cycle has observed, unless the server was demoted since.
   *
   * @param before the number of demotions before the observation
   * @return whether it was taken
   */
  synchronized boolean observed(MemberRole role, long before) {
    if (demotions != before) {
      return false;
    }
    current = role;
    return true;
  }
}
