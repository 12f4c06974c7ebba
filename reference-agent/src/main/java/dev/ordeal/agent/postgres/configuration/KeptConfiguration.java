package dev.ordeal.agent.postgres.configuration;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Optional;

/**
 * Stores the dynamic configuration in {@code patroni.dynamic.json} in the data directory. It
 * applies at startup until the DCS answers; other tools read it too (contract, section 12).
 */
public record KeptConfiguration(Path directory) {
  private static final String NAME = "patroni.dynamic.json";

  /** The last stored configuration; empty if it is missing or unreadable. */
  public Optional<Map<String, Object>> read() {
    Path file = directory.resolve(NAME);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try {
      return Json.object(Files.readString(file));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Replaces the file atomically, so that readers never see a partial one. */
  public void write(Map<String, Object> configuration) {
    String text = Json.text(configuration);
    Path next = directory.resolve(NAME + ".new");
    try {
      Files.writeString(next, text, StandardCharsets.UTF_8);
      Files.move(
          next,
          directory.resolve(NAME),
          StandardCopyOption.ATOMIC_MOVE,
          StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw new PortFailure.Refused("cannot keep the dynamic configuration: " + e, e);
    }
  }
}
