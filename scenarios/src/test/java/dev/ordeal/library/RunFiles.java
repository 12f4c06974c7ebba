package dev.ordeal.library;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Reads the files of runs. */
final class RunFiles {
  private RunFiles() {}

  /** The contents of all files below {@code runs} whose names end with {@code suffix}. */
  static String text(Path runs, String suffix) throws IOException {
    var all = new StringBuilder();
    try (Stream<Path> files = Files.walk(runs)) {
      for (Path file :
          files
              .filter(each -> Files.isRegularFile(each) && each.toString().endsWith(suffix))
              .toList()) {
        all.append(Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    return all.toString();
  }
}
