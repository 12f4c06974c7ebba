package dev.ordeal.agent.postgres.storage;

import dev.ordeal.names.Lsn;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/** The port to {@code pg_wal}. A file that cannot be read is an error, not a missing file. */
public interface WalFolder {
  /** Whether {@code timeline} may have a history file; reads none. */
  boolean hasHistory(int timeline);

  /** The timelines that have a history file. */
  SortedSet<Integer> histories() throws IOException;

  /** The history file of {@code timeline}; empty if there is none. */
  Optional<String> history(int timeline) throws IOException;

  /** Writes a history file without waiting for the disk. */
  void writeHistory(int timeline, String text) throws IOException;

  /** Deletes a history file and its archive status. */
  void deleteHistory(int timeline) throws IOException;

  /** Hands a history file to the server's archiver, without waiting for the disk. */
  void queueHistory(int timeline) throws IOException;

  /** Whether the file may still wait for the archiver. */
  boolean isHistoryQueued(int timeline);

  /** Marks the file as archived, if it is queued. */
  void dequeueHistory(int timeline) throws IOException;

  /** The note of {@link WrittenTimeline}; empty in a base backup, whatever it contains. */
  Optional<String> note() throws IOException;

  /** Does not wait for the disk. */
  void writeNote(String text) throws IOException;

  void deleteNote() throws IOException;

  /** Whether there is a segment of one of {@code timelines}. */
  boolean hasSegmentOf(List<Integer> timelines) throws IOException;

  /** Whether the first segment of a timeline ends before its fork; see {@link PartialSegments}. */
  boolean hasFragments();

  /** Removes those segments and returns their names; the server must not be receiving WAL. */
  List<String> removeFragments();

  /** A search for one run of the server, which may continue where it last stopped. */
  Search newSearch();

  /** Finds the end of a standby's WAL. */
  interface Search {
    /**
     * The end of the last complete record that a promotion would replay; empty if it is unknown.
     *
     * @param timeline the one being replayed
     */
    Optional<WalEnd.Point> find(int timeline, Lsn replayed, WalRecords.Sizes sizes)
        throws IOException;
  }
}
