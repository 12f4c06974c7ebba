package dev.ordeal.evidence;

/** The result of a write that a sensor sent directly to a server. */
public enum CommitResult {
  COMMITTED,
  /** The server is in recovery or refuses writes. */
  READ_ONLY,
  REFUSED,
  SILENT,
  /** Another error; according to the server the write was not committed. */
  FAILED;
}
