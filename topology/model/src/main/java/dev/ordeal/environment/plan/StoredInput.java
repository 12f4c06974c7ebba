package dev.ordeal.environment.plan;

import dev.ordeal.yaml.Position;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Tells whether a scenario or environment file belongs to a stored run, which must open even if it
 * could no longer be run.
 */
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
