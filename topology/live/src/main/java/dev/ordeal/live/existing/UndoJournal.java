package dev.ordeal.live.existing;

import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.plan.DrillFault;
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
import java.util.stream.Stream;

/**
 * What a drill or an observation still has to undo, one synced file each. It has values, but no
 * commands. Only one process can have it open.
 */
public final class UndoJournal implements AutoCloseable {
  private static final int FORMAT = 2;

  private final Path folder;
  private final FileChannel lock;

  /**
   * @param id unique; for tables, their prefix
   * @param fault empty for tables
   * @param host the machine of {@code member}; on Kubernetes its node, or the operator's Deployment
   * @param peers the servers that {@code member} is cut off from, as {@code host:port}; on
   *     Kubernetes the UID of the pod, or the number of the operator's replicas, and then the URL
   *     of the API server
   * @param place of tables; format 1 lacks it
   */
  public record Entry(
      int schema,
      String id,
      Optional<DrillFault> fault,
      boolean shipped,
      String member,
      String host,
      List<String> peers,
      Optional<OwnTables.Place> place) {
    static Entry ofTables(String prefix, OwnTables.Place place) {
      return new Entry(
          FORMAT, prefix, Optional.empty(), false, "", "", List.of(), Optional.of(place));
    }

    /** Of tables that are found by a URL alone. */
    public static Entry ofTables(String prefix, String url) {
      return new Entry(
          FORMAT, prefix, Optional.empty(), false, "", url, List.of(), Optional.empty());
    }

    /** With one more value. */
    public Entry with(String value) {
      return new Entry(
          schema,
          id,
          fault,
          shipped,
          member,
          host,
          Stream.concat(peers.stream(), Stream.of(value)).toList(),
          place);
    }

    public static Entry of(FaultOrder order, boolean shipped, String host, List<String> values) {
      return new Entry(
          FORMAT,
          order.id(),
          Optional.of(order.kind()),
          shipped,
          order.member(),
          host,
          values,
          Optional.empty());
    }

    public static Entry read(Path file) {
      return StoredJson.read(file, StoredJson.LINES, Entry.class, FORMAT);
    }

    static Entry of(DrillCommands commands, DrillFault fault, String member, List<String> peers) {
      return new Entry(
          FORMAT,
          JournaledDrill.newId(),
          Optional.of(fault),
          !commands.own().containsKey(fault),
          member,
          Objects.requireNonNull(commands.hosts().get(member)),
          peers,
          Optional.empty());
    }

    String describe() {
      return fault
          .map(kind -> "`" + kind.word() + "` on " + member)
          .orElse("the tables " + id + "*");
    }
  }

  private UndoJournal(Path folder, FileChannel lock) {
    this.folder = folder;
    this.lock = lock;
  }

  /** The folder of this user's journals. */
  public static Path root() {
    return Path.of(
        Optional.ofNullable(System.getenv("XDG_STATE_HOME"))
            .filter(path -> !path.isEmpty())
            .orElse(System.getProperty("user.home") + "/.local/state"),
        "ordeal");
  }

  /** Empty if another process has it open. */
  public static Optional<UndoJournal> open(Path folder) throws IOException {
    FileChannel lock =
        FileChannel.open(
            Files.createDirectories(folder).resolve("lock"),
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE);
    if (lock.tryLock() == null) {
      lock.close();
      return Optional.empty();
    }
    return Optional.of(new UndoJournal(folder, lock));
  }

  /**
   * The journal of a cluster. It takes over the faults on the same hosts, and the tables with them,
   * that were recorded while the file had no {@code system-identifier}.
   *
   * @throws UnsupportedProject if another drill of that cluster is running
   */
  static UndoJournal ofDrill(Path root, ExistingPlan plan, DrillCommands commands)
      throws IOException {
    List<Path> folders = foldersOfDrill(root, plan);
    UndoJournal journal = openDrill(folders.getFirst(), plan);
    if (folders.size() > 1 && Files.isDirectory(folders.getLast())) {
      try (UndoJournal earlier = openDrill(folders.getLast(), plan)) {
        List<Entry> entries = earlier.entries();
        if (entries.stream()
            .allMatch(
                entry -> entry.fault().isEmpty() || commands.hosts().containsValue(entry.host()))) {
          for (Entry entry : entries) {
            Files.move(earlier.file(entry), journal.file(entry));
          }
        }
      } catch (IOException | RuntimeException e) {
        journal.close();
        throw e;
      }
    }
    return journal;
  }

  /** Whether this user has ever begun a drill of that cluster on this machine. */
  static boolean knowsDrill(Path root, ExistingPlan plan) {
    return foldersOfDrill(root, plan).stream().anyMatch(Files::isDirectory);
  }

  private static List<Path> foldersOfDrill(Path root, ExistingPlan plan) {
    String name =
        "drill-" + URLEncoder.encode(plan.cluster().orElseThrow(), StandardCharsets.UTF_8);
    return Stream.concat(
            plan.systemIdentifier().map(id -> name + "-" + id).stream(), Stream.of(name))
        .map(root::resolve)
        .toList();
  }

  private static UndoJournal openDrill(Path folder, ExistingPlan plan) throws IOException {
    return open(folder)
        .orElseThrow(() ->
            new UnsupportedProject(
                "another drill of `"
                    + plan.cluster().orElseThrow()
                    + "` is running; wait for its end"));
  }

  /** Removes the folder of a journal that will not be used again, unless it has entries. */
  void discardIfEmpty() throws IOException {
    if (entries().isEmpty()) {
      Files.deleteIfExists(folder.resolve("lock"));
      var _ = folder.toFile().delete();
    }
  }

  public void add(Entry entry) throws IOException {
    AtomicFile.write(file(entry), StoredJson.LINES.writeValueAsString(entry));
  }

  public void remove(Entry entry) throws IOException {
    Files.deleteIfExists(file(entry));
  }

  /** Faults come before tables, whose removal needs a primary. */
  List<Entry> entries() throws IOException {
    try (var files = Files.list(folder)) {
      return files
          .filter(file -> file.toString().endsWith(".json"))
          .map(Entry::read)
          .sorted(Comparator.comparing(entry -> entry.fault().isEmpty()))
          .toList();
    }
  }

  public Path file(Entry entry) {
    return folder.resolve(entry.id() + ".json");
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
