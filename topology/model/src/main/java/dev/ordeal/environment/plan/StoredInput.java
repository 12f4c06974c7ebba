package dev.ordeal.environment.plan;

import dev.ordeal.yaml.Position;
import java.nio.file.Files;
import java.nio.file.Path;

/** Recognizes the files of a run folder, which must open even if they could no longer be run. */
public final class StoredInput {
  private StoredInput() {}

  public static boolean contains(Position position) {
    Path folder = Path.of(position.file()).toAbsolutePath().normalize().resolveSibling("");
    return Files.exists(
        folder.endsWith("environments")
            ? folder.resolveSibling("run.json")
            : folder.resolve("run.json"));
  }
}
