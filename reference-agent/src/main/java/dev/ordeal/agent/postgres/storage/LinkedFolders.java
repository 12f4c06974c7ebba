package dev.ordeal.agent.postgres.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the external folders of a data directory: tablespaces, and {@code pg_wal} if initdb or
 * pg_basebackup ran with {@code --waldir}. Clusters of different major versions can share the
 * location of a tablespace; each owns a version directory in it.
 */
record LinkedFolders(Path dataDirectory) {
  private static final Pattern VERSION_DIRECTORY = Pattern.compile("PG_\\d+_\\d{9}");

  /** Link → existing folder. */
  SortedMap<Path, Path> find() throws IOException {
    SortedMap<Path, Path> found = new TreeMap<>();
    List<Path> links = new ArrayList<>(children(dataDirectory.resolve("pg_tblspc")));
    links.add(dataDirectory.resolve("pg_wal"));
    for (Path link : links) {
      if (Files.isSymbolicLink(link) && Files.isDirectory(link)) {
        found.put(link, link.toRealPath());
      }
    }
    return found;
  }

  /** The folders that belong to this cluster alone: its version directories and its WAL. */
  SortedSet<Path> owned() throws IOException {
    return owned(version());
  }

  /** As {@link #owned()}, for a cluster of this major version. */
  SortedSet<Path> owned(String version) throws IOException {
    SortedSet<Path> owned = new TreeSet<>();
    for (var linked : find().entrySet()) {
      Path folder = linked.getValue();
      owned.addAll(isWal(linked.getKey()) ? List.of(folder) : ownedIn(folder, version));
    }
    return owned;
  }

  /** The entries of tablespace locations that do not belong to this cluster. */
  List<Path> foreign() throws IOException {
    List<Path> foreign = new ArrayList<>();
    for (var linked : find().entrySet()) {
      if (!isWal(linked.getKey())) {
        foreign.addAll(children(linked.getValue()));
      }
    }
    foreign.removeAll(owned());
    return foreign;
  }

  /** Moves the external folders to {@code FOLDER.failed}, in place of earlier ones. */
  void setAside() throws IOException {
    for (var linked : find().entrySet()) {
      Path folder = linked.getValue();
      Path failed = folder.resolveSibling(folder.getFileName() + ".failed");
      FileTree.delete(failed);
      if (isWal(linked.getKey()) || children(folder).equals(ownedIn(folder, version()))) {
        Files.move(folder, failed);
      } else {
        Files.createDirectory(failed, FileTree.PRIVATE);
        for (Path own : ownedIn(folder, version())) {
          Files.move(own, failed.resolve(folder.relativize(own)));
        }
      }
      Files.delete(linked.getKey());
      Files.createSymbolicLink(linked.getKey(), failed);
    }
  }

  static boolean isVersionDirectory(Path folder) {
    return VERSION_DIRECTORY.matcher(String.valueOf(folder.getFileName())).matches();
  }

  private static boolean isWal(Path link) {
    return link.endsWith("pg_wal");
  }

  /** The major version of the cluster; empty if it is unknown. */
  String version() throws IOException {
    Path file = dataDirectory.resolve("PG_VERSION");
    return Files.notExists(file) ? "" : Files.readString(file).strip();
  }

  /** None if the version is unknown. */
  private static List<Path> ownedIn(Path location, String version) throws IOException {
    String prefix = "PG_" + version + "_";
    return children(location).stream()
        .filter(it -> isVersionDirectory(it) && String.valueOf(it.getFileName()).startsWith(prefix))
        .toList();
  }

  private static List<Path> children(Path folder) throws IOException {
    try (Stream<Path> each = Files.isDirectory(folder) ? Files.list(folder) : Stream.empty()) {
      return each.sorted().toList();
    }
  }
}
