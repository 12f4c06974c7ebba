package dev.ordeal.containers.configuration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Ordeal's folder in the user's cache: below {@code XDG_CACHE_HOME}, else below {@code ~/.cache},
 * else, where neither can be written, below the folder for temporary files.
 */
final class CacheFolder {
  private static final String NAME = "ordeal";

  private CacheFolder() {}

  static Path find() throws IOException {
    return find(
        System.getenv(),
        System.getProperty("user.home", ""),
        Path.of(System.getProperty("java.io.tmpdir")));
  }

  static Path find(Map<String, String> variables, String home, Path temporary) throws IOException {
    Optional<Path> persistent =
        Stream.of(
                Path.of(variables.getOrDefault("XDG_CACHE_HOME", "")),
                Path.of(variables.getOrDefault("HOME", home)).resolve(".cache"))
            // The XDG Base Directory Specification has relative paths ignored.
            .filter(Path::isAbsolute)
            .map(folder -> folder.resolve(NAME))
            .filter(CacheFolder::canBeWritten)
            .findFirst();
    return persistent.isPresent() ? persistent.get() : belowTemporary(temporary);
  }

  private static boolean canBeWritten(Path folder) {
    try {
      return Files.isWritable(Files.createDirectories(folder));
    } catch (IOException refused) {
      return false;
    }
  }

  /** Scripts run from this folder, so only this user may own it and write into it. */
  private static Path belowTemporary(Path temporary) throws IOException {
    var ownerOnly =
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
    Path probe = Files.createTempDirectory(temporary, NAME + "-", ownerOnly);
    Path reusable = temporary.resolve(NAME + "-" + Files.getOwner(probe).getName());
    if (!Files.exists(reusable, LinkOption.NOFOLLOW_LINKS)) {
      return Files.move(probe, reusable);
    }
    if (Files.isDirectory(reusable, LinkOption.NOFOLLOW_LINKS)
        && Files.getOwner(reusable).equals(Files.getOwner(probe))
        && Files.getPosixFilePermissions(reusable).equals(ownerOnly.value())) {
      Files.delete(probe);
      return reusable;
    }
    return probe;
  }
}
