package dev.ordeal.agent.policy.model;

import java.util.Locale;

/**
 * A key that exists with an invalid value. The view shows it as absent, but what it would have said
 * is unknown.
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
