package dev.ordeal.environment.running;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Range;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Takes backups of a running environment, and restores them into a server of their own. */
public interface Backups {
  /**
   * Takes a full backup of the primary.
   *
   * @return its label
   * @throws Failed if the backup program reports an error
   */
  String take(NodeName primary) throws IOException;

  /** Writes a restore point into the primary's WAL. */
  Point mark(NodeName primary, String label) throws IOException;

  Archiver archiver(NodeName primary) throws IOException;

  /** Restores the last backup before the target, and examines the result. */
  Restored restore(Order order);

  /** A program or server has answered with an error; other exceptions leave the result unknown. */
  final class Failed extends IOException {
    private static final long serialVersionUID = 1L;

    public Failed(String message) {
      super(message);
    }
  }

  /**
   * A restore point.
   *
   * @param backup the label of the last backup before it; empty if Ordeal has taken none
   */
  record Point(String label, Optional<String> backup) {}

  /**
   * The state of a primary's archiver.
   *
   * @param files how many it has archived
   * @param idle the time since the last of them; empty if there is none
   */
  record Archiver(long files, Optional<Duration> idle) {}

  /**
   * @param point empty for the end of the archive
   * @param archivesFirst whether the primary is to archive its current segment before the restore
   */
  record Order(
      NodeName primary, Optional<Point> point, boolean archivesFirst, Optional<String> query) {}

  /**
   * The fields are those of {@link Event.RestoreEnded}.
   *
   * @param time until the server accepted queries, without the checks
   */
  record Restored(
      Duration time,
      Optional<String> failure,
      Optional<String> unknown,
      Optional<String> archiveFault,
      Optional<String> answer,
      SortedMap<String, List<Range>> rows) {
    /** A restore that has no result, or a bad one if {@code error} is {@link Failed}. */
    public static Restored after(IOException error, Duration time, Optional<String> archiveFault) {
      Optional<String> words =
          Optional.of(
              String.valueOf(error.getMessage())
                  .strip()
                  .replaceAll("\\s+", " ")
                  .replaceFirst("\\.$", ""));
      boolean hasFailed = error instanceof Failed;
      return new Restored(
          time,
          words.filter(_ -> hasFailed),
          words.filter(_ -> !hasFailed),
          archiveFault,
          Optional.empty(),
          new TreeMap<>());
    }
  }
}
