package dev.ordeal.agent.postgres.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the external folders of a data directory: tablespaces, and {@code pg_wal} if initdb or
 * pg_basebackup ran with {@code --waldir}.
 */
record LinkedFolders(Path dataDirectory) {

  /** Link → existing folder. */
  SortedMap<Path, Path> find() throws IOException {
    SortedMap<Path, Path> found = new TreeMap<>();
    for (Path link : links()) {
      if (Files.isSymbolicLink(link) && Files.isDirectory(link)) {
        found.put(link, link.toRealPath());
      }
    }
    return found;
  }

  private List<Path> links() throws IOException {
    Path wal = dataDirectory.resolve("pg_wal");
    Path tablespaces = dataDirectory.resolve("pg_tblspc");
    if (!Files.isDirectory(tablespaces)) {
      return List.of(wal);
    }
    try (Stream<Path> each = Files.list(tablespaces)) {
      return Stream.concat(Stream.of(wal), each).toList();
    }
  }
}
