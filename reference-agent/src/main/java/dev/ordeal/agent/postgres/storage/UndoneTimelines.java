package dev.ordeal.agent.postgres.storage;

import dev.ordeal.agent.postgres.process.FileFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Removes files of timelines that a rewind has undone. pg_rewind keeps WAL segments written after
 * the fork. If another member is later promoted to a timeline of the same number, a replica that
 * follows it would read these old records instead and never start again.
 *
 * @param walDirectory the folder {@code pg_wal}
 */
public record UndoneTimelines(Path walDirectory) {
  /** A complete or partial segment, or a timeline history; the name starts with the timeline. */
  private static final String OF_A_TIMELINE = "[0-9A-F]{8}([0-9A-F]{16}(\\.partial)?|\\.history)";

  /** Removes all files of timelines after {@code last}. */
  public void removeAfter(int last) {
    try (Stream<Path> files = Files.list(walDirectory)) {
      List<Path> later = files.filter(file -> isLater(file, last)).toList();
      for (Path file : later) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw FileFailure.of("remove the WAL files left over after pg_rewind", e);
    }
  }

  private static boolean isLater(Path file, int last) {
    String name = String.valueOf(file.getFileName());
    return name.matches(OF_A_TIMELINE) && WalSegmentName.timeline(name) > last;
  }
}
