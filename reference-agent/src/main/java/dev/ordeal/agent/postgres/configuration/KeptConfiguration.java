package dev.ordeal.agent.postgres.configuration;

import dev.ordeal.agent.json.Json;
import dev.ordeal.agent.postgres.process.FileFailure;
import dev.ordeal.world.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Stores the dynamic configuration in {@code patroni.dynamic.json} in the data directory. It
 * applies at startup until the DCS answers; other tools read it too.
 */
public record KeptConfiguration(Path directory) {
  private static final String NAME = "patroni.dynamic.json";

  /** The last stored configuration; empty if it is missing or unreadable. */
  public Optional<Map<String, Object>> read() {

    try {
      return Json.object(Files.readString(directory.resolve(NAME)));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Replaces the file atomically; without fsync, since the HA loop must not wait for the disk. */
  public void write(Map<String, Object> configuration) {
    byte[] text = Json.text(configuration).getBytes(StandardCharsets.UTF_8);
    try {
      AtomicFile.writeWithoutFsync(directory.resolve(NAME), text, null);
    } catch (IOException e) {
      throw FileFailure.of("save the dynamic configuration", e);
    }
  }
}
