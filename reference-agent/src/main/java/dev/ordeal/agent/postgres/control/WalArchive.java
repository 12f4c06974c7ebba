package dev.ordeal.agent.postgres.control;

import java.util.Optional;

/** The port to the history files in the WAL archive, through the user's commands. */
public interface WalArchive {
  /** Whether {@code archive_mode} is on; Unavailable if that is unknown. */
  boolean isUsed();

  /** The file as {@code restore_command} returns it; empty if that fails, or if there is none. */
  Optional<String> history(int timeline);

  /** Runs {@code archive_command}, and returns whether it has succeeded. */
  boolean addHistory(int timeline);

  /** Archives the oldest complete segment that waits; false if that fails, or if there is none. */
  boolean addSegment();

  /** Whether the partial segment of a promotion waits for the archiver. */
  boolean isPartialQueued();

  /** Takes that segment out of the queue, and keeps a copy for further attempts. */
  void dequeuePartial();

  /** A text that changes whenever the server archives a segment. */
  String lastSegment();
}
