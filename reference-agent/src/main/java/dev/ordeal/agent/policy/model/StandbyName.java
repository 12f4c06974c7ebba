package dev.ordeal.agent.policy.model;

/**
 * The {@code application_name} of a standby. PostgreSQL lets any replication client with a listed
 * name confirm commits, and backup tools and subscriptions are often named after a host. With
 * synchronous replication, members therefore mark their names. Patroni and earlier releases know
 * only plain names, so a name is marked only if both ends {@linkplain Member#marksName can}.
 */
public final class StandbyName {
  private static final String MARK = " member";

  /** PostgreSQL truncates longer names. */
  private static final int LONGEST = 63;

  private StandbyName() {}

  public static String marked(String member) {
    if (member.length() + MARK.length() <= LONGEST) {
      return member + MARK;
    }
    String end = "~%08x%s".formatted(member.hashCode(), MARK);
    return member.substring(0, LONGEST - end.length()) + end;
  }

  /** The name under which {@code member} streams from this agent's primary. */
  public static String of(Member member) {
    return member.marksName() ? marked(member.name()) : member.name();
  }

  /** Whether {@code name} is the plain or the marked name of {@code member}. */
  public static boolean isOf(String name, String member) {
    return name.equalsIgnoreCase(member) || name.equalsIgnoreCase(marked(member));
  }

  /** The member's name, unless it was too long to be marked in full. */
  public static String unmarked(String name) {
    return name.endsWith(MARK) ? name.substring(0, name.length() - MARK.length()) : name;
  }
}
