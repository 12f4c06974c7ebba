package dev.ordeal.world;

import java.io.IOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Creates or replaces a file atomically and durably: readers, also after a crash, see either the
 * old content or the new. A failed write changes nothing. Of concurrent writers the last one wins.
 *
 * <p>The directory must exist. A symbolic link is replaced, not followed. Only a process that is
 * killed during the write leaves its temporary file, {@code .ordeal-*.tmp}, beside the target.
 */
public final class AtomicFile {
  private AtomicFile() {}

  /** Writes UTF-8 text, with the permissions that the umask gives a new file. */
  public static void write(Path file, String text) throws IOException {
    write(file, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Writes bytes, with the permissions that the umask gives a new file. */
  public static void write(Path file, byte[] content) throws IOException {
    replace(file, content, null, true);
  }

  /**
   * Writes bytes with exactly these permissions. Until the content is complete, only the owner can
   * read it.
   */
  public static void write(Path file, byte[] content, Set<PosixFilePermission> permissions)
      throws IOException {
    replace(file, content, permissions, true);
  }

  /**
   * Atomic for readers, but not durable: for callers that must not wait for a slow disk.
   *
   * @param permissions null for those that the umask gives a new file
   */
  public static void writeWithoutFsync(
      Path file, byte[] content, @Nullable Set<PosixFilePermission> permissions)
      throws IOException {
    replace(file, content, permissions, false);
  }

  /**
   * An atomic {@link Files#writeString}: it follows a symbolic link, keeps the permissions of an
   * existing file, and does not wait for the disk. What cannot be replaced, such as {@code
   * /dev/stdout} or a file in a read-only directory, is written in place.
   *
   * @return {@code file}
   */
  public static Path save(Path file, String text) throws IOException {
    byte[] content = text.getBytes(StandardCharsets.UTF_8);
    if (!Files.exists(file)) {
      replace(file, content, null, false);
    } else if (Files.isRegularFile(file)
        && Files.isWritable(file)
        && Files.isWritable(file.toRealPath().resolveSibling(""))) {
      replace(file.toRealPath(), content, Files.getPosixFilePermissions(file), false);
    } else {
      Files.write(file, content);
    }
    return file;
  }

  private static void replace(
      Path file, byte[] content, @Nullable Set<PosixFilePermission> permissions, boolean durable)
      throws IOException {
    Path directory = Objects.requireNonNullElse(file.toAbsolutePath().getParent(), file);
    var initial = PosixFilePermissions.fromString(permissions == null ? "rw-rw-rw-" : "rw-------");
    Path temporary =
        Files.createTempFile(
            directory, ".ordeal-", ".tmp", PosixFilePermissions.asFileAttribute(initial));
    try {
      Files.write(temporary, content);
      if (permissions != null) {
        Files.setPosixFilePermissions(temporary, permissions);
      }
      if (durable) {
        fsync(temporary);
      }
      Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(temporary);
    }
    if (durable) {
      try {
        fsync(directory);
      } catch (IOException unsupported) {
        // Some file systems cannot fsync a directory. The file is in place, so this is no failure.
      }
    }
  }

  /** Flushes a file or a directory to disk. */
  public static void fsync(Path path) throws IOException {
    // Not a FileChannel, which fails in a thread that was interrupted, as during a shutdown.
    try (var channel = AsynchronousFileChannel.open(path)) {
      channel.force(true);
    }
  }
}
