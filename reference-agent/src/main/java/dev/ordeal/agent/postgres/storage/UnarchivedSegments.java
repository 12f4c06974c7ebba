package dev.ordeal.agent.postgres.storage;

import dev.ordeal.names.Lsn;
import dev.ordeal.world.AtomicFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The WAL files that wait to be archived.
 *
 * @param data a data directory, or a folder with the same {@code pg_wal/archive_status}: archiving
 *     tools read ahead there
 */
public record UnarchivedSegments(Path data) {
  private static final String READY = ".ready";
  private static final String DONE = ".done";

  /** Offset of {@code xlp_pageaddr} in a page header. */
  private static final int PAGE_ADDRESS_AT = 8;

  /** Whether any is left; also true if the folder cannot be read. */
  public boolean isAny() {
    try {
      return !names().isEmpty();
    } catch (IOException e) {
      return true;
    }
  }

  /** Oldest first. */
  public List<String> names() throws IOException {
    return list(status("")).stream()
        .filter(name -> name.endsWith(READY))
        .map(name -> name.replace(READY, ""))
        .filter(name -> !Files.notExists(file(name)))
        .toList();
  }

  /** The newest segment that is marked as archived. */
  public Optional<String> lastDone() throws IOException {
    return list(status("")).reversed().stream()
        .filter(name -> name.matches(WalSegmentName.PATTERN + "(\\.partial)?\\" + DONE))
        .findFirst();
  }

  public Path file(String name) {
    return data.resolve("pg_wal").resolve(name);
  }

  public void markDone(String name) throws IOException {
    Files.move(status(name + READY), status(name + DONE), StandardCopyOption.ATOMIC_MOVE);
  }

  /** Marks the files of {@code timeline} and of later ones as done, without archiving them. */
  public void skipFrom(int timeline) throws IOException {
    for (String name : names()) {
      if (WalSegmentName.timeline(name) >= timeline) {
        markDone(name);
      }
    }
  }

  /** Marks placeholders as done: only a primary knows that they are right. */
  public void skipPlaceholders() throws IOException {
    var files = new TimelineFiles(new LocalWalFolder(file("")));
    for (String name : names()) {
      if (isHistory(name) && files.history(WalSegmentName.timeline(name)).isEmpty()) {
        markDone(name);
      }
    }
  }

  public static int timeline(String name) {
    return WalSegmentName.timeline(name);
  }

  public static boolean isHistory(String name) {
    return name.matches(WalSegmentName.HISTORY_PATTERN);
  }

  /** Whether it is the last segment of a timeline, as a promotion has left it. */
  public static boolean isPartial(String name) {
    return name.endsWith(".partial");
  }

  /** Whether two servers may archive different files with this name, of which one is refused. */
  public static boolean mayBeRefused(String name) {
    return isHistory(name) || isPartial(name);
  }

  /**
   * Marks a crashed primary's last complete segments if they have no status file: PostgreSQL
   * creates that without fsync, and only a primary's checkpoint would create it again.
   */
  public void restoreLostStatus() throws IOException {
    Optional<Integer> timeline = Optional.empty();
    for (String name : list(file("")).reversed()) {
      if (!name.matches(WalSegmentName.PATTERN) || !isWritten(name)) {
        continue;
      }
      if (timeline.isEmpty()) {
        timeline = Optional.of(WalSegmentName.timeline(name));
      } else if (timeline.get() != WalSegmentName.timeline(name)
          || Files.exists(status(name + DONE))
          || Files.exists(status(name + READY))) {
        return;
      } else {
        Files.createFile(status(name + READY));
      }
    }
  }

  /** A recycled segment still has the address of its former name. */
  private boolean isWritten(String name) throws IOException {
    var header = ByteBuffer.allocate(PAGE_ADDRESS_AT + Long.BYTES).order(ByteOrder.nativeOrder());
    try (FileChannel segment = FileChannel.open(file(name))) {
      return segment.read(header) == header.capacity()
          && WalSegmentName.sameBytes(
              name, WalSegmentName.of(0, new Lsn(header.getLong(PAGE_ADDRESS_AT)), segment.size()));
    }
  }

  /** Whether a copy of all files would leave as much space free in {@code folder} as it takes. */
  public boolean fitInto(Path folder) throws IOException {
    long bytes = 0;
    for (String name : names()) {
      bytes += Files.size(file(name));
    }
    return folder.toFile().getUsableSpace() > 2 * bytes;
  }

  /**
   * Durably copies a file to {@code other}, where it waits from now on. A hard link would be
   * overwritten when PostgreSQL recycles the segment.
   */
  public void handOver(String name, UnarchivedSegments other) throws IOException {
    Files.createDirectories(other.status(""), FileTree.PRIVATE);
    if (!other.names().contains(name)) {
      Files.copy(file(name), other.file(name), StandardCopyOption.REPLACE_EXISTING);
      for (Path each :
          List.of(other.file(name), other.file(""), other.data, other.data.resolveSibling("."))) {
        AtomicFile.fsync(each);
      }
      AtomicFile.write(other.status(name + READY), "");
    }
    markDone(name);
  }

  /** Deletes a file that was handed over, and the folder with the last one. */
  public void release(String name) throws IOException {
    Files.deleteIfExists(status(name + READY));
    Files.deleteIfExists(file(name));
    if (names().isEmpty()) {
      FileTree.delete(data);
    }
  }

  private Path status(String name) {
    return file("archive_status").resolve(name);
  }

  private static List<String> list(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(file -> String.valueOf(file.getFileName())).sorted().toList();
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }
}
