package dev.ordeal.containers.configuration;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps a folder for all processes of a user, each version named by a hash of its contents. A
 * version is complete or absent, even if a process is killed while it copies; an outdated one is
 * removed as soon as no process uses it.
 */
final class VersionedCache {
  private static final String UNFINISHED = "unfinished-";
  private static final String LOCK = ".lock";

  /** Locks held until this process ends; the operating system releases them however it ends. */
  private static final List<FileChannel> IN_USE = new ArrayList<>();

  private final Path cache;

  VersionedCache(Path cache) {
    this.cache = cache;
  }

  /** A copy of {@code source} that stays as long as this process lives. */
  Path keep(Path source) throws IOException {
    Path folder = cache.resolve(version(source));
    try (FileChannel all = lockFile(cache.resolve("all"));
        FileLock _ = all.lock()) {
      use(folder);
      for (Path leftover : folders()) {
        if (isUnfinished(leftover)) {
          delete(leftover);
        }
      }
      if (!Files.exists(folder)) {
        Path draft = Files.createTempDirectory(cache, UNFINISHED);
        copy(source, draft);
        Files.move(draft, folder, StandardCopyOption.ATOMIC_MOVE);
      }
      for (Path other : folders()) {
        if (!other.equals(folder)) {
          removeUnlessInUse(other);
        }
      }
    }
    return folder;
  }

  private static void use(Path folder) throws IOException {
    FileChannel channel = lockFile(folder);
    try {
      channel.lock(0, Long.MAX_VALUE, true);
      synchronized (IN_USE) {
        IN_USE.add(channel);
      }
    } catch (OverlappingFileLockException held) {
      // This process holds the lock already, through another class loader.
      channel.close();
    }
  }

  private void removeUnlessInUse(Path folder) throws IOException {
    try (FileChannel channel = lockFile(folder);
        FileLock free = channel.tryLock()) {
      if (free != null) {
        // Renamed first: a partly deleted folder must never look complete.
        Path removed = Files.createTempDirectory(cache, UNFINISHED);
        Files.move(folder, removed, StandardCopyOption.ATOMIC_MOVE);
        delete(removed);
        Files.deleteIfExists(lockPath(folder));
      }
    } catch (OverlappingFileLockException inUse) {
      // This process uses it.
    }
  }

  private List<Path> folders() throws IOException {
    try (Stream<Path> found = Files.list(cache)) {
      return found.filter(Files::isDirectory).toList();
    }
  }

  private static boolean isUnfinished(Path folder) {
    return folder.getFileName().toString().startsWith(UNFINISHED);
  }

  private static FileChannel lockFile(Path folder) throws IOException {
    return FileChannel.open(
        lockPath(folder),
        StandardOpenOption.CREATE,
        StandardOpenOption.READ,
        StandardOpenOption.WRITE);
  }

  private static Path lockPath(Path folder) {
    return folder.resolveSibling(folder.getFileName() + LOCK);
  }

  /** Sixteen hexadecimal digits of a hash over the names and contents of its files. */
  private static String version(Path source) throws IOException {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      for (Path file : files(source)) {
        digest.update(source.relativize(file).toString().getBytes(StandardCharsets.UTF_8));
        digest.update((byte) 0);
        digest.update(Files.readAllBytes(file));
      }
      return HexFormat.of().formatHex(digest.digest(), 0, 8);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  private static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> found = Files.walk(folder)) {
      return found.filter(Files::isRegularFile).sorted().toList();
    }
  }

  /**
   * Restores the permissions of a checkout, which jars do not keep and images need: a file that
   * begins with {@code #!} is executable.
   */
  private static void copy(Path source, Path target) throws IOException {
    for (Path file : files(source)) {
      Path copy = target.resolve(source.relativize(file).toString());
      Files.createDirectories(copy.getParent());
      byte[] content = Files.readAllBytes(file);
      Files.write(copy, content);
      boolean script = content.length > 1 && content[0] == '#' && content[1] == '!';
      Files.setPosixFilePermissions(
          copy, PosixFilePermissions.fromString(script ? "rwxr-xr-x" : "rw-r--r--"));
    }
  }

  /** Deletes what it may: a setup in a container leaves files that belong to root. */
  private static void delete(Path folder) throws IOException {
    Files.walkFileTree(
        folder,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            return remove(file);
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException refused) {
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult postVisitDirectory(Path visited, IOException refused) {
            return remove(visited);
          }

          private FileVisitResult remove(Path path) {
            try {
              Files.delete(path);
            } catch (IOException refused) {
              // It stays, under a name that no version has.
            }
            return FileVisitResult.CONTINUE;
          }
        });
  }
}
