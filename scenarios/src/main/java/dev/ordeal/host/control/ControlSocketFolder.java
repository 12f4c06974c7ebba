package dev.ordeal.host.control;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.Set;

/**
 * The folder with the sockets of the running environments: {@code ordeal-USER} in the temporary
 * folder, or the value of the system property {@code ordeal.sockets}. Only its owner has access, so
 * that other users cannot control an environment.
 */
public record ControlSocketFolder(Path path) {
  private static final String EXTENSION = ".socket";
  private static final Set<PosixFilePermission> PRIVATE =
      PosixFilePermissions.fromString("rwx------");

  /** The configured folder, or else the default one of the current user. */
  public static ControlSocketFolder userDefault() {
    String configured = System.getProperty("ordeal.sockets");
    String user = System.getProperty("user.name", "").replaceAll("[^A-Za-z0-9_-]", "_");
    return new ControlSocketFolder(
        configured == null
            ? Path.of(System.getProperty("java.io.tmpdir"), "ordeal-" + user)
            : Path.of(configured));
  }

  /**
   * Creates the folder, or checks that it is private and owned by the current user.
   *
   * @throws IllegalStateException when another user owns it or has access to it
   */
  void prepare() throws IOException {
    try {
      Files.createDirectory(path, PosixFilePermissions.asFileAttribute(PRIVATE));
    } catch (FileAlreadyExistsException e) {
      if (!isPrivate()) {
        throw new IllegalStateException(
            path
                + " must be a folder owned by the current user, with mode 700; remove or rename"
                + " it");
      }
    }
  }

  private boolean isPrivate() throws IOException {
    return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)
        && Files.getPosixFilePermissions(path, LinkOption.NOFOLLOW_LINKS).equals(PRIVATE)
        && Files.getOwner(path, LinkOption.NOFOLLOW_LINKS).equals(currentUser());
  }

  /** The owner of the files that this process creates. */
  private static UserPrincipal currentUser() throws IOException {
    Path probe = Files.createTempFile("ordeal", ".owner");
    try {
      return Files.getOwner(probe);
    } finally {
      Files.delete(probe);
    }
  }

  Path socket(String name) {
    return path.resolve(name + EXTENSION);
  }

  /** The names of the running environments. Removes sockets left by killed processes. */
  public List<String> names() {
    if (!Files.isDirectory(path)) {
      return List.of();
    }
    try (var files = Files.list(path)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(file -> file.endsWith(EXTENSION))
          .map(file -> file.substring(0, file.length() - EXTENSION.length()))
          .filter(this::isListening)
          .sorted()
          .toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException("could not read " + path, unreadable);
    }
  }

  private boolean isListening(String name) {
    return isListening(socket(name));
  }

  /** Whether a process listens at {@code socket}; a stale socket is removed. */
  static boolean isListening(Path socket) {
    try (var _ = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
      return true;
    } catch (IOException notListening) {
      try {
        Files.deleteIfExists(socket);
      } catch (IOException e) {
        throw new UncheckedIOException("could not remove " + socket, e);
      }
      return false;
    }
  }
}
