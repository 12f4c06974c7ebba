package dev.ordeal.agent.policy.model;

/**
 * The key {@code epoch}. Revisions start again when the store is restored or replaced, so they can
 * be compared only within one epoch. A new one begins when the keys are right again.
 *
 * @param number 0 while the key is absent or invalid
 * @param revision of the key; 0 while it is absent
 */
public record Epoch(long number, long revision) {
  public static final Epoch FIRST = new Epoch(0, 0);
}
