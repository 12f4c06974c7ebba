package dev.ordeal.environment.compose;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Recognizes the folders in which a database, a store or a backup tool keeps its data. */
final class DataFolders {
  private static final Pattern MARK =
      Pattern.compile(
          String.join(
              "|",
              // A data directory, WAL or its archive, and a base backup.
              "PG_VERSION|postmaster\\.pid",
              "\\p{XDigit}{24}([.-].*)?|\\p{XDigit}{8}\\.history.*",
              "backup_manifest|base\\.tar.*",
              // Repositories of pgBackRest, Barman and WAL-G.
              "archive\\.info|backup\\.info|basebackups_\\d+",
              // pg_auto_failover, ZooKeeper, Consul, and Patroni's Raft.
              "pg_autoctl\\.(state|cfg)|version-2|node-id|.*\\d\\.journal"));

  private static final List<String> MARKS_BELOW = List.of("member/snap", "member/wal");

  private DataFolders() {}

  /**
   * @param children the files and folders in {@code folder}
   */
  static boolean holdsData(Path folder, List<Path> children) {
    return children.stream()
            .anyMatch(child -> MARK.matcher(String.valueOf(child.getFileName())).matches())
        || MARKS_BELOW.stream().map(folder::resolve).anyMatch(Files::isDirectory);
  }
}
