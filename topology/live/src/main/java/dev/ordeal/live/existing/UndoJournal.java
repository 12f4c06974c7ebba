package dev.ordeal.live.existing;

import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.plan.DrillCommands;
import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.environment.plan.ExistingPlan;
import dev.ordeal.evidence.StoredJson;
import dev.ordeal.world.AtomicFile;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * What a drill still has to undo, one synced file each. It has values, but no commands. While it is
 * open, no other process of this user can drill the cluster.
 */
final class UndoJournal implements AutoCloseable {
  private final Path folder;
  private final FileChannel lock;

  /**
   * @param id unique; for tables, their prefix
   * @param fault empty for tables
   * @param peers the servers that {@code member} is cut off from, as {@code host:port}
   */
  record Entry(
      int schema,
      String id,
      Optional<DrillFault> fault,
      boolean shipped,
      String member,
      String host,
      List<String> peers) {
    static Entry ofTables(String prefix) {
      return new Entry(1, prefix, Optional.empty(), false, "", "", List.of());
    }

    static Entry of(DrillCommands commands, DrillFault fault, String member, List<String> peers) {
      return new Entry(
          1,
          Drill.newId(),
          Optional.of(fault),
          !commands.own().containsKey(fault),
          member,
          Objects.requireNonNull(commands.hosts().get(member)),
          peers);
    }

    String describe() {
      return fault
          .map(kind -> "`" + kind.word() + "` on " + member)
          .orElse("the tables " + id + "*");
    }
  }

  UndoJournal(ExistingPlan plan) throws IOException {
    String state =
        Optional.ofNullable(System.getenv("XDG_STATE_HOME"))
            .filter(path -> !path.isEmpty())
            .orElse(System.getProperty("user.home") + "/.local/state");
    String name = plan.cluster().orElseThrow();
    folder =
        Files.createDirectories(
            Path.of(
                state,
                "ordeal",
                "drill-"
                    + URLEncoder.encode(name, StandardCharsets.UTF_8)
                    + plan.systemIdentifier().map("-"::concat).orElse("")));
    lock =
        FileChannel.open(
            folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (lock.tryLock() == null) {
      lock.close();
      throw new UnsupportedProject("another drill of `" + name + "` is running; wait for its end");
    }
  }

  void add(Entry entry) throws IOException {
    AtomicFile.write(file(entry), StoredJson.LINES.writeValueAsString(entry));
  }

  void remove(Entry entry) throws IOException {
    Files.deleteIfExists(file(entry));
  }

  /** Faults come before tables, whose removal needs a primary. */
  List<Entry> entries() throws IOException {
    try (var files = Files.list(folder)) {
      return files
          .filter(file -> file.toString().endsWith(".json"))
          .map(file -> StoredJson.read(file, StoredJson.LINES, Entry.class, 1))
          .sorted(Comparator.comparing(entry -> entry.fault().isEmpty()))
          .toList();
    }
  }

  private Path file(Entry entry) {
    return folder.resolve(entry.id() + ".json");
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
