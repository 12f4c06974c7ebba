package dev.ordeal.agent.postgres.control;

/** The port to the history files in the WAL archive, through the user's commands. */
public interface WalArchive {
  /** Whether {@code archive_mode} is on; Unavailable if that is unknown. */
  boolean isUsed();

  /** Whether {@code restore_command} finds the file; false if it fails, or if there is none. */
  boolean showsHistory(int timeline);

  /** Runs {@code archive_command}, and returns whether it has succeeded. */
  boolean addHistory(int timeline);

  /** A text that changes whenever the server archives a segment. */
  String lastSegment();
}
