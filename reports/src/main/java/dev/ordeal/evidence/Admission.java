package dev.ordeal.evidence;

/** Whether a member served a test connection. */
public enum Admission {
  ACCEPTED,
  /** The member was reached, and denied the request or closed the connection. */
  REFUSED,
  /** The member was not reached, or did not answer. */
  UNKNOWN
}
