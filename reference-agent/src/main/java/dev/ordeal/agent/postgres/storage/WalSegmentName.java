package dev.ordeal.agent.postgres.storage;

import dev.ordeal.names.Lsn;
import java.util.Locale;

/** Builds and parses WAL file names ({@code XLogFileName} in PostgreSQL). Pure. */
final class WalSegmentName {
  /** A complete segment. */
  static final String PATTERN = "[0-9A-F]{24}";

  static final String HISTORY_PATTERN = "[0-9A-F]{8}\\.history";

  private static final int TIMELINE_DIGITS = 8;

  private WalSegmentName() {}

  /**
   * Name of the segment of {@code timeline} that contains {@code position}.
   *
   * @param size segment size of the cluster in bytes
   */
  static String of(int timeline, Lsn position, long size) {
    long number = Long.divideUnsigned(position.bytes(), size);
    long segmentsPerId = (1L << 32) / size;
    return String.format(
        Locale.ROOT, "%08X%08X%08X", timeline, number / segmentsPerId, number % segmentsPerId);
  }

  /** The timeline in the name of a segment or history file. */
  static int timeline(String file) {
    return Integer.parseUnsignedInt(file.substring(0, TIMELINE_DIGITS), 16);
  }

  /** Whether both segments cover the same WAL positions, on any timeline. */
  static boolean sameBytes(String segment, String other) {
    return segment.substring(TIMELINE_DIGITS).equals(other.substring(TIMELINE_DIGITS));
  }

  /** Whether {@code segment} covers earlier WAL positions, on any timeline. */
  static boolean precedes(String segment, String other) {
    return segment.substring(TIMELINE_DIGITS).compareTo(other.substring(TIMELINE_DIGITS)) < 0;
  }
}
