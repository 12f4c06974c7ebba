package dev.ordeal.environment.plan;

import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Plans of copies with the nodes east and west, for tests that start none. */
public final class Copies {
  private Copies() {}

  /**
   * @param compose further keys of that section, in flow style
   * @param keys further keys of the file, in flow style
   */
  public static EnvironmentPlan plan(Path folder, String compose, String keys) {
    var problems = new Problems();
    return read(folder, compose, keys, problems)
        .orElseThrow(() -> new AssertionError(problems.inOrder().toString()));
  }

  /** The keys are in lines 2 and 4 of the file. */
  static Optional<EnvironmentPlan> read(
      Path folder, String compose, String keys, Problems problems) {
    try {
      Files.writeString(folder.resolve("compose.yaml"), "services: {}\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    String text =
        "{compose: {file: compose.yaml,\n%s\n}, nodes: [east, west], store: {members: [store]},\n%s}"
            .formatted(compose, keys);
    return EnvironmentReader.read("copy", folder.resolve("copy.yaml").toString(), text, problems);
  }
}
