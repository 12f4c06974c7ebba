package dev.ordeal.agent.postgres.storage;

import dev.ordeal.agent.cycle.PortFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * WAL segments that are not archived yet. A rewind removes them, and if no other member has them,
 * the archive keeps a permanent gap.
 *
 * @param data the data directory of a stopped server
 */
public record UnarchivedSegments(Path data) {
  private static final String READY = ".ready";

  /**
   * Archives the segments in order until one fails; a broken archive does not delay the rewind.
   *
   * @param command {@code archive_command}
   */
  public void archive(String command) {
    try {
      for (Path ready : ready()) {
        String segment = String.valueOf(ready.getFileName()).replace(READY, "");
        ArchiveCommand.run(command, data, segment);
        Files.move(ready, ready.resolveSibling(segment + ".done"));
      }
    } catch (IOException | PortFailure e) {
      // The rewind loses the remaining segments, as a new copy would.
    }
  }

  /** Whether any is left; also true if the folder cannot be read. */
  public boolean isAny() {
    try {
      return !ready().isEmpty();
    } catch (IOException e) {
      return true;
    }
  }

  private List<Path> ready() throws IOException {
    Path folder = data.resolve("pg_wal/archive_status");
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> String.valueOf(file.getFileName()).endsWith(READY))
          .sorted()
          .toList();
    }
  }
}
