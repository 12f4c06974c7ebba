package dev.ordeal.library;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Keeps the run folders of the last few builds, each in a folder named by its time, so that the
 * evidence of a rare failure survives later builds.
 */
record RunsOfBuilds(Path folder) {
  /**
   * The number of earlier folders to keep. A build makes up to two, so the last two builds stay.
   */
  static final int KEPT = 4;

  private static final DateTimeFormatter NAME =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

  static RunsOfBuilds in(Path folder) {
    return new RunsOfBuilds(folder);
  }

  /** Creates the folder for a build at {@code now} and deletes the oldest ones. */
  Path next(Instant now) {
    try {
      deleteOld();
      return Files.createDirectories(folder.resolve(NAME.format(now)));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private void deleteOld() throws IOException {
    if (!Files.isDirectory(folder)) {
      return;
    }
    List<Path> builds = new ArrayList<>();
    List<Path> others = new ArrayList<>();
    try (var found = Files.list(folder)) {
      found.sorted().forEach(each -> (isBuild(each) ? builds : others).add(each));
    }
    for (Path other : others) {
      delete(other);
    }
    for (Path old : builds.subList(0, Math.max(0, builds.size() - KEPT))) {
      delete(old);
    }
  }

  private static boolean isBuild(Path path) {
    return path.getFileName().toString().matches("\\d{8}-\\d{6}");
  }

  private static void delete(Path path) throws IOException {
    try (var all = Files.walk(path)) {
      for (Path each : all.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(each);
      }
    }
  }
}
