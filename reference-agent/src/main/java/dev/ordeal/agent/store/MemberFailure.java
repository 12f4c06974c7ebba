package dev.ordeal.agent.store;

/** A call to a member of the store failed; {@link #kind} says what is known about its effect. */
public final class MemberFailure extends Exception {
  private static final long serialVersionUID = 1;
  private final Kind kind;

  /** The possible outcomes. */
  public enum Kind {
    /**
     * The member was unreachable or too slow: the request may have taken effect, and another member
     * may answer.
     */
    UNREACHABLE,
    /**
     * The member rejected the request, for the whole store or because only other members can serve
     * it.
     */
    REFUSED,
    /** The lease does not exist. */
    LEASE_GONE
  }

  public MemberFailure(Kind kind, String message) {
    super(message);
    this.kind = kind;
  }

  public MemberFailure(Kind kind, Throwable cause) {
    this(kind, String.valueOf(cause), cause);
  }

  public MemberFailure(Kind kind, String message, Throwable cause) {
    super(message, cause);
    this.kind = kind;
  }

  public Kind kind() {
    return kind;
  }
}
