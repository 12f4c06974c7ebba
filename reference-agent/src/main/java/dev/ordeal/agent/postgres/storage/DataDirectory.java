package dev.ordeal.agent.postgres.storage;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.postgres.process.FileFailure;
import dev.ordeal.names.Lsn;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Inspects and changes the data directory. */
public record DataDirectory(Path path) {
  private static final Logger LOG = LoggerFactory.getLogger(DataDirectory.class);

  /** Offset after the system identifier and two versions. */
  private static final int DB_STATE_AT = 16;

  /** Offset after the time of the last change. */
  private static final int CHECKPOINT_AT = 32;

  private static final int REDO_AT = CHECKPOINT_AT + Long.BYTES;

  private static final int DB_SHUTDOWNED = 1;
  private static final int DB_IN_PRODUCTION = 6;

  /** Default size of a WAL segment. */
  private static final long SEGMENT = 16L << 20;

  private static final String STANDBY = "standby.signal";

  public Server.DataDirectory state() {
    if (isEmpty()) {
      return Server.DataDirectory.EMPTY;
    }
    if (unfinished().writer() != UnfinishedCopyMark.Writer.OTHER) {
      return Server.DataDirectory.UNFINISHED;
    }
    if (Files.exists(path.resolve("global/pg_control"))
        && Files.exists(path.resolve("PG_VERSION"))) {
      return Server.DataDirectory.VALID;
    }
    return Server.DataDirectory.BROKEN;
  }

  public UnfinishedCopyMark unfinished() {
    return UnfinishedCopyMark.beside(path);
  }

  private boolean isEmpty() {
    try (Stream<Path> entries = Files.notExists(path) ? Stream.empty() : Files.list(path)) {
      return entries.findAny().isEmpty();
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Start of the shutdown checkpoint of a cleanly stopped primary; empty while the control file
   * does not report one. Reads the first fields directly ({@code ControlFileData} in PostgreSQL's
   * {@code pg_control.h}) because pg_controldata may take too long. Only for a shutdown checkpoint
   * does the redo position equal the checkpoint; if they differ, the file is being written.
   */
  public Optional<Lsn> shutdownCheckpoint() {
    return controlFileHeader()
        .filter(header -> header.getInt(DB_STATE_AT) == DB_SHUTDOWNED)
        .filter(header -> header.getLong(CHECKPOINT_AT) == header.getLong(REDO_AT))
        .map(header -> new Lsn(header.getLong(CHECKPOINT_AT)));
  }

  /**
   * Whether the server has ended recovery. {@code postmaster.pid} is not enough: it says "ready" as
   * soon as the server accepts read-only connections.
   */
  public boolean isInProduction() {
    return controlFileHeader()
        .filter(header -> header.getInt(DB_STATE_AT) == DB_IN_PRODUCTION)
        .isPresent();
  }

  private Optional<ByteBuffer> controlFileHeader() {
    ByteBuffer header = ByteBuffer.allocate(REDO_AT + Long.BYTES).order(ByteOrder.nativeOrder());
    try (FileChannel control = FileChannel.open(path.resolve("global/pg_control"))) {
      return control.read(header) == header.capacity() ? Optional.of(header) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /**
   * Whether the disk of the data or of {@code pg_wal} has no room for another WAL segment. A disk
   * that cannot be queried counts as not full.
   */
  public boolean isDiskFull() {
    return isFull(path) || isFull(path.resolve("pg_wal"));
  }

  /** Uses {@link File}, since {@code FileStore} reads the list of all mounts at every call. */
  private static boolean isFull(Path path) {
    File folder = path.toFile();
    return folder.getUsableSpace() < SEGMENT && folder.getTotalSpace() > 0;
  }

  public boolean hasStandbySignal() {
    return Files.exists(path.resolve(STANDBY));
  }

  /**
   * Selects whether the next start is as a standby. Removes a {@code recovery.signal} that a backup
   * tool has left: PostgreSQL ignores it on a standby, keeps it at the promotion, and would begin
   * archive recovery at the primary's next start.
   */
  public void writeStandbySignal(boolean wanted) {
    writeSignal(STANDBY, wanted);
    if (wanted || !Files.exists(path.resolve("backup_label"))) {
      writeRecoverySignal(false);
    }
  }

  /** Selects whether the next start recovers from an archive and then accepts writes. */
  public void writeRecoverySignal(boolean wanted) {
    writeSignal("recovery.signal", wanted);
  }

  private void writeSignal(String name, boolean wanted) {
    Path signal = path.resolve(name);
    try {
      if (!wanted) {
        Files.deleteIfExists(signal);
      } else if (!Files.exists(signal)) {
        Files.createFile(signal);
      }
    } catch (IOException e) {
      throw FileFailure.of("write " + name, e);
    }
  }

  /**
   * Marks the directory as unfinished, with its external folders: an interrupted copy may have
   * filled them before linking them.
   *
   * @param newFolders version directories of tablespaces that the copy will create
   */
  public void beginCopy(Set<Path> newFolders) {
    unfinished().endIfObsolete();
    if (unfinished().writer() == UnfinishedCopyMark.Writer.UNKNOWN) {
      keepUnknownData();
    }
    SortedSet<Path> folders = externalFolders();
    folders.addAll(newFolders);
    unfinished().begin("a copy", folders);
  }

  /**
   * Adds the tablespaces of an interrupted restore to its mark: pgBackRest creates and links them
   * before {@code PG_VERSION}, which otherwise tells whose they are.
   *
   * @param majorVersion that of the installed server
   */
  public void markRestoredTablespaces(IntSupplier majorVersion) {
    try {
      var linked = new LinkedFolders(path);
      if (unfinished().writer() == UnfinishedCopyMark.Writer.AGENT
          && linked.version().isEmpty()
          && !linked.foreign().isEmpty()) {
        beginCopy(linked.owned(Integer.toString(majorVersion.getAsInt())));
        unfinished().interrupted();
      }
    } catch (IOException e) {
      throw FileFailure.of("read the tablespaces of " + path, e);
    }
  }

  /** Such data is neither safe to start nor safe to delete. */
  private void keepUnknownData() {
    String doubt = path + " is marked as unfinished, but may have been restored since";
    String hint = "; remove " + unfinished().mark() + " to use it, or empty it to get a new copy";
    if (Files.isSymbolicLink(path) || !externalFolders().isEmpty()) {
      throw new PortFailure.Refused(doubt + hint);
    }
    Path kept = nextKept();
    try {
      Files.move(path, kept, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new PortFailure.Refused(doubt + hint, e);
    }
    LOG.warn("{}; moved it to {}, which you can delete if you do not need it", doubt, kept);
  }

  /** The first free name for data that is set aside. */
  Path nextKept() {
    return Stream.iterate(1, number -> number + 1)
        .map(number -> path.resolveSibling(path.getFileName() + ".kept-" + number))
        .filter(each -> !Files.exists(each))
        .findFirst()
        .orElseThrow();
  }

  /** Refused unless the directory is empty or has only the files of an unfinished copy. */
  public void requireNoData() {
    if (!state().isWithoutData()) {
      throw new PortFailure.Refused("did not create a replica: " + path + " is no longer empty");
    }
  }

  /** Refused if pg_basebackup would find a tablespace location not empty after {@link #empty}. */
  public void requireOwnTablespaceLocations() {
    try {
      List<Path> foreign = new ArrayList<>(new LinkedFolders(path).foreign());
      foreign.removeAll(externalFolders());
      if (!foreign.isEmpty()) {
        throw new PortFailure.Refused(
            "cannot run pg_basebackup: tablespace locations contain "
                + foreign
                + ", which this cluster does not own; move them away");
      }
    } catch (IOException e) {
      throw FileFailure.of("read the tablespaces of " + path, e);
    }
  }

  public int majorVersion() {
    try {
      return Integer.parseInt(Files.readString(path.resolve("PG_VERSION")).strip());
    } catch (IOException | NumberFormatException e) {
      throw new PortFailure.Refused(
          "could not read PG_VERSION in the data directory: "
              + e
              + "; check `data_dir` and its owner",
          e);
    }
  }

  /**
   * Empties the directory and its own external folders, since pg_basebackup refuses folders that
   * are not empty, and sets the mode that PostgreSQL requires.
   */
  public void empty() {
    try {
      Files.createDirectories(path);
      for (Path folder : externalFolders()) {
        if (LinkedFolders.isVersionDirectory(folder)) {
          FileTree.delete(folder);
        } else if (Files.isDirectory(folder)) {
          FileTree.empty(folder);
        }
      }
      FileTree.empty(path);
      Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
    } catch (IOException e) {
      throw FileFailure.of("empty data directory " + path, e);
    }
  }

  /**
   * As {@link #empty}, and deletes a directory that had content: a custom method may need to copy a
   * tree to this path. Symbolic links and mount points stay.
   */
  public void remove() {
    boolean wasEmpty = Files.exists(path) && isEmpty();
    empty();
    if (!wasEmpty && !Files.isSymbolicLink(path)) {
      try {
        Files.delete(path);
      } catch (IOException e) {
        // A mount point cannot be deleted; the custom method must accept an empty directory.
      }
    }
  }

  SortedSet<Path> externalFolders() {
    try {
      SortedSet<Path> folders = new TreeSet<>(unfinished().externalFolders());
      folders.addAll(new LinkedFolders(path).owned());
      return folders;
    } catch (IOException e) {
      throw FileFailure.of("read the symbolic links in " + path, e);
    }
  }

  /**
   * Cancels a requested promotion that has not begun; otherwise the server could act on it after
   * its agent has lost the leader key ({@code PROMOTE_SIGNAL_FILE} in PostgreSQL's {@code xlog.h}).
   */
  public void removePromoteSignal() {
    try {
      Files.deleteIfExists(path.resolve("promote"));
    } catch (IOException e) {
      throw new PortFailure.Unavailable(
          "could not cancel the promotion request: "
              + e
              + "; check the permissions of the data directory",
          e);
    }
  }

  /** Whether {@code pg_wal} has the segment that contains {@code position}, on any timeline. */
  public boolean hasWal(Lsn position) {
    try {
      String wanted = WalSegmentName.of(0, position, segmentSize());
      return segments().stream().anyMatch(name -> WalSegmentName.sameBytes(name, wanted));
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * The segments among {@code files} from the one with {@code from} to before the one with {@code
   * to}.
   */
  public List<String> segmentsBetween(List<String> files, Lsn from, Lsn to) throws IOException {
    String first = WalSegmentName.of(0, from, segmentSize());
    String end = WalSegmentName.of(0, to, segmentSize());
    return files.stream()
        .filter(name -> name.matches(WalSegmentName.PATTERN))
        .filter(name -> !WalSegmentName.precedes(name, first) && WalSegmentName.precedes(name, end))
        .toList();
  }

  /** Whether the disks of the data and of {@code pg_wal} have room for so many segments. */
  public boolean hasRoomFor(long segments) throws IOException {
    long bytes = segments * segmentSize();
    return Stream.of(path, path.resolve("pg_wal"))
        .allMatch(it -> it.toFile().getUsableSpace() >= bytes);
  }

  private List<String> segments() throws IOException {
    try (Stream<Path> files = Files.list(path.resolve("pg_wal"))) {
      return files
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> name.matches(WalSegmentName.PATTERN))
          .toList();
    }
  }

  private long segmentSize() throws IOException {
    String any =
        segments().stream().findAny().orElseThrow(() -> new IOException("pg_wal has no segment"));
    return Files.size(path.resolve("pg_wal").resolve(any));
  }

  public TimelineFiles timelineFiles() {
    return new TimelineFiles(new LocalWalFolder(path.resolve("pg_wal")));
  }

  public UndoneTimelines undoneTimelines() {
    return new UndoneTimelines(path.resolve("pg_wal"));
  }

  /** Moves the data of a failed bootstrap aside, with its external folders. */
  public void setAside() {
    try {
      Path failed = path.resolveSibling(path.getFileName() + ".failed");
      FileTree.delete(failed);
      new LinkedFolders(Files.move(path, failed)).setAside();
    } catch (IOException e) {
      throw FileFailure.of("rename " + path + " after the failed bootstrap", e);
    }
  }
}
