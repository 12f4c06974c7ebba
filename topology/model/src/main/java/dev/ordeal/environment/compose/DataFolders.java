package dev.ordeal.environment.compose;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Recognizes the folders in which a database, a store or a backup tool keeps its data. */
final class DataFolders {
  /** Of PostgreSQL, pg_auto_failover, ZooKeeper, Consul, and Patroni's Raft. */
  private static final Pattern DATA =
      Pattern.compile(
          "PG_VERSION|postmaster\\.pid|pg_autoctl\\.(state|cfg)|version-2|node-id|.*\\d\\.journal");

  /** WAL, base backups, and the repositories of pgBackRest, Barman and WAL-G. */
  private static final Pattern BACKUP =
      Pattern.compile(
          "\\p{XDigit}{24}([.-].*)?|\\p{XDigit}{8}\\.history.*|backup_manifest|base\\.tar.*"
              + "|archive\\.info|backup\\.info|basebackups_\\d+");

  private static final List<String> MARKS_BELOW = List.of("member/snap", "member/wal");

  private DataFolders() {}

  /**
   * @param children the files and folders in {@code folder}
   * @param written whether the project writes there; a backup that it only reads is its input
   */
  static boolean holdsData(Path folder, List<Path> children, boolean written) {
    return children.stream()
            .map(child -> String.valueOf(child.getFileName()))
            .anyMatch(
                name -> DATA.matcher(name).matches() || (written && BACKUP.matcher(name).matches()))
        || MARKS_BELOW.stream().map(folder::resolve).anyMatch(Files::isDirectory);
  }

  /** Whether it is Git's, or holds Ordeal's results, which grow with every run. */
  static boolean isOfTool(Path folder) {
    return String.valueOf(folder.getFileName()).matches("\\.git|runs|certification-.*")
        || Files.exists(folder.resolve("events.jsonl"));
  }
}
