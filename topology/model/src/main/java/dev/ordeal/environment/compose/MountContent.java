package dev.ordeal.environment.compose;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a copy gets of a file or folder that a project mounts: files, folders and symbolic links,
 * but no socket, pipe or device, and not the data of a database or a store.
 */
public final class MountContent {
  /** How much of a folder is listed where the size of the copy's disk is not known. */
  static final int LISTED_MEGABYTES = 512;

  private static final long MEGABYTE = 1L << 20;

  /** What an entry takes even if it is empty; this bounds the number of entries. */
  private static final long ENTRY_BYTES = 4096;

  private final Path root;
  private final boolean writable;
  private final List<Path> written;
  private final List<Path> entries = new ArrayList<>();
  private final List<Path> unreadable = new ArrayList<>();
  private final List<Path> data = new ArrayList<>();
  private long bytesLeft;

  private MountContent(Path source, boolean writable, List<Path> written, long bytes) {
    this.root = real(source);
    this.writable = writable;
    this.written = written.stream().map(MountContent::real).toList();
    this.bytesLeft = bytes;
    add(root);
    if (isTooLarge()) {
      entries.subList(1, entries.size()).clear();
      unreadable.clear();
    }
  }

  /**
   * A single file of any size, or a folder that the project only reads.
   *
   * @param megabytes a larger folder is empty
   * @param written the folders that services write
   */
  public static MountContent whole(Path source, int megabytes, List<Path> written) {
    return new MountContent(
        source, false, written, Files.isDirectory(source) ? megabytes * MEGABYTE : Long.MAX_VALUE);
  }

  /** A folder that the project may write, without its backups too. */
  public static MountContent withoutData(Path folder, int megabytes) {
    return new MountContent(folder, true, List.of(folder), megabytes * MEGABYTE);
  }

  private static Path real(Path source) {
    try {
      return source.toRealPath();
    } catch (IOException gone) {
      return source;
    }
  }

  private void add(Path path) {
    try {
      var attributes =
          Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
      if (attributes.isDirectory()) {
        addFolder(path);
      } else if (!attributes.isOther()) {
        (attributes.isSymbolicLink() || Files.isReadable(path) ? entries : unreadable).add(path);
        bytesLeft -= Math.max(ENTRY_BYTES, attributes.size());
      }
    } catch (NoSuchFileException e) {
      // The user's own project may be running, and has deleted it.
    } catch (IOException e) {
      unreadable.add(path);
    }
  }

  private void addFolder(Path folder) {
    entries.add(folder);
    bytesLeft -= ENTRY_BYTES;
    boolean isWritten = written.stream().anyMatch(folder::startsWith);
    if (writable && !folder.equals(root) && DataFolders.isOfTool(folder)) {
      return;
    }
    List<Path> children;
    try (Stream<Path> listed = Files.list(folder)) {
      children = listed.sorted().toList();
    } catch (IOException | UncheckedIOException e) {
      // A data directory belongs to the server's user, and is closed to all others.
      (isWritten ? data : unreadable).add(folder);
      return;
    }
    if (DataFolders.holdsData(folder, children, isWritten)) {
      data.add(folder);
      return;
    }
    for (Path child : children) {
      if (!isTooLarge()) {
        add(child);
      }
    }
    if (data.stream().anyMatch(each -> folder.equals(each.getParent()))) {
      entries.removeAll(children.stream().filter(MountContent::isMarker).toList());
    }
  }

  /** Images note in an empty hidden file that they have initialized the data next to it. */
  private static boolean isMarker(Path file) {
    return String.valueOf(file.getFileName()).startsWith(".")
        && Files.isRegularFile(file)
        && file.toFile().length() == 0;
  }

  /** The source without symbolic links; all other paths are at or below it. */
  public Path root() {
    return root;
  }

  /** What this user can read, each folder before its content. */
  public List<Path> entries() {
    return List.copyOf(entries);
  }

  /** What only the engine can read, such as a key that belongs to the server's user. */
  public List<Path> unreadable() {
    return List.copyOf(unreadable);
  }

  /** The folders that are empty in the copy because they hold data, or may do so. */
  List<Path> data() {
    return List.copyOf(data);
  }

  /** Whether the copy gets an empty folder because of its size. */
  public boolean isTooLarge() {
    return bytesLeft < 0;
  }

  /** Whether the copy gets nothing but an empty folder. */
  public boolean isEmpty() {
    return entries.size() <= 1 && unreadable.isEmpty();
  }
}
