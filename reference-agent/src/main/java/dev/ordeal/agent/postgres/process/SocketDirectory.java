package dev.ordeal.agent.postgres.process;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Locates the server's sockets and their lock files. */
public final class SocketDirectory {
  /** Compiled-in defaults of Debian and of PostgreSQL. */
  private static final List<Path> DEFAULTS =
      List.of(Path.of("/var/run/postgresql"), Path.of("/tmp"));

  private SocketDirectory() {}

  /**
   * @param reported the first folder in postmaster.pid, perhaps relative
   * @param configured {@code unix_socket_directories}
   */
  public static Path of(Optional<String> reported, Optional<String> configured) {
    return reported.stream()
        .filter(SocketDirectory::isAbsolute)
        .map(Path::of)
        .findFirst()
        .or(() -> parse(configured).filter(SocketDirectory::isAbsolute).map(Path::of).findFirst())
        .orElseGet(SocketDirectory::defaultDirectory);
  }

  /**
   * The lock files of the sockets in all folders with a known absolute path.
   *
   * @param configured {@code unix_socket_directories}
   */
  public static List<Path> lockFiles(Optional<String> configured, int port) {
    Stream<Path> folders =
        configured.isPresent()
            ? parse(configured).filter(SocketDirectory::isAbsolute).map(Path::of)
            : DEFAULTS.stream();
    return folders.map(folder -> folder.resolve(".s.PGSQL." + port + ".lock")).toList();
  }

  /** All folders in {@code configured}, including relative and abstract ones. */
  private static Stream<String> parse(Optional<String> configured) {
    return configured.stream()
        .flatMap(list -> Stream.of(list.split(",", -1)))
        .map(folder -> folder.strip().replaceAll("^\"(.*)\"$", "$1"));
  }

  private static boolean isAbsolute(String folder) {
    return folder.startsWith("/");
  }

  private static Path defaultDirectory() {
    return DEFAULTS.stream().filter(Files::isDirectory).findFirst().orElse(DEFAULTS.getLast());
  }
}
