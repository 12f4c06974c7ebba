package dev.ordeal.agent.cycle;

import dev.ordeal.world.Moment;

/**
 * Controls the guardian, which kills the server when the lease expires and the agent has not
 * stopped it, because the agent hangs, is frozen or has crashed.
 */
public interface GuardianControl {
  /** The server may accept writes until {@code deadline}; a later call replaces the deadline. */
  void allowUntil(Moment deadline);

  /** Ends guarding: the server accepts no writes, or must not be stopped. */
  void release();

  /**
   * After {@link #release}: has the running standby killed if it is promoted, until the next call
   * of that method or of {@link #allowUntil}, or the end of this agent.
   */
  void forbidPromotion();

  /**
   * Whether the previous agent on this machine left a deadline for a server that still runs; call
   * it before the first cycle.
   */
  boolean wasGuarding();
}
