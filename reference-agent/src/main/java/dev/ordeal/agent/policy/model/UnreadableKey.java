package dev.ordeal.agent.policy.model;

import java.util.Locale;

/**
 * A key that exists with an invalid value. The view shows its last valid value if the agent has
 * read the store without interruption since, and otherwise none.
 */
public enum UnreadableKey {
  STATUS,
  FAILSAFE,
  HISTORY,
  TIMELINE;

  /** Its name in the store. */
  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }
}
