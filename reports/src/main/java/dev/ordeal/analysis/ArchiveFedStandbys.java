package dev.ordeal.analysis;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;

/** The standbys that the start of a run found to restore WAL from an archive. */
public final class ArchiveFedStandbys {
  private ArchiveFedStandbys() {}

  /** The note that records such a standby. Stored runs are judged by this text, so it must stay. */
  public static String note(String node) {
    return node + " restores WAL from an archive instead of streaming it";
  }

  public static boolean includes(Evidence evidence, String node) {
    return evidence.of(Event.Note.class).map(Event.Note::words).anyMatch(note(node)::equals);
  }
}
