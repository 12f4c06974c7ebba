package dev.ordeal.agent.policy.model;

import java.util.Locale;

/** The role of a member, as in its member key, in the REST API and in callbacks. */
public enum MemberRole {
  PRIMARY,
  REPLICA,
  /** The leader of a standby cluster. */
  STANDBY_LEADER,
  /** A replica that holds the leader key and is about to become the primary. */
  PROMOTED,
  /** A former primary that does not run as a replica yet. */
  DEMOTED,
  /** The data directory is empty. */
  UNINITIALIZED,
  /** Another member has published no role, or one that this agent does not know. */
  UNKNOWN;

  private final String text = name().toLowerCase(Locale.ROOT);

  /** Parses a published role. Patroni before 4.0 calls the primary {@code master}. */
  public static MemberRole parse(String text) {
    for (MemberRole role : values()) {
      if (role.text.equals(text)) {
        return role;
      }
    }
    return text.equals("master") ? PRIMARY : UNKNOWN;
  }

  /** The role as Patroni writes it. */
  public String text() {
    return text;
  }
}
