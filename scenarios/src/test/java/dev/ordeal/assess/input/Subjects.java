package dev.ordeal.assess.input;

import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Reads the files that a test has written. */
final class Subjects {
  private Subjects() {}

  static List<UserFile> files(Path folder, String... names) {
    return Stream.of(names)
        .map(name -> UserFile.read(folder.resolve(name), new Problems()).orElseThrow())
        .toList();
  }

  static Subject of(Path folder, String... names) throws IOException {
    var problems = new Problems();
    return Subject.ofConfiguration(
            files(folder, names),
            ClusterFacts.UNKNOWN,
            Files.createTempDirectory(folder, "subject"),
            problems)
        .orElseThrow(() -> new AssertionError(problems.inOrder().toString()));
  }

  /** The text of all files below {@code folder}. */
  static String everythingIn(Path folder) throws IOException {
    var text = new StringBuilder();
    try (var all = Files.walk(folder)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        text.append(Files.readString(file));
      }
    }
    return text.toString();
  }
}
