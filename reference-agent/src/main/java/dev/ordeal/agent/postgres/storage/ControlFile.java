package dev.ordeal.agent.postgres.storage;

import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.postgres.process.PostgresTool;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.world.TaskGroup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the control file with pg_controldata. A restart or a rewind asks many times, so the program
 * runs only if the bytes of the file have changed.
 */
public final class ControlFile {
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private final ServerSettings settings;
  private final DataDirectory directory;
  private volatile Optional<Known> last = Optional.empty();

  private volatile Optional<ByteBuffer> readAhead = Optional.empty();

  private record Known(ByteBuffer bytes, ControlData data) {}

  public ControlFile(ServerSettings settings, DataDirectory directory) {
    this.settings = settings;
    this.directory = directory;
  }

  /** Empty if the control file is missing or unreadable. */
  public Optional<ControlData> read() {
    return directory.state() == Server.DataDirectory.VALID ? readAnyway() : Optional.empty();
  }

  /** As {@link #read}, also for data marked as unfinished. */
  public Optional<ControlData> readAnyway() {
    Optional<ByteBuffer> before = bytes();
    return known(before)
        .or(() -> {
          Optional<ControlData> data = run();
          if (before.equals(bytes())) {
            last = before.flatMap(bytes -> data.map(found -> new Known(bytes, found)));
          }
          return data;
        });
  }

  /** Runs the program in the background if the file has changed, once for each content. */
  public void readAhead(TaskGroup group) {
    Optional<ByteBuffer> now = bytes();
    if (!now.equals(readAhead)) {
      readAhead = now;
      group.spawnDedicated("read the control file", this::read);
    }
  }

  private Optional<ControlData> known(Optional<ByteBuffer> bytes) {
    return last.filter(known -> bytes.equals(Optional.of(known.bytes()))).map(Known::data);
  }

  private Optional<ByteBuffer> bytes() {
    try {
      return Optional.of(
          ByteBuffer.wrap(Files.readAllBytes(directory.path().resolve("global/pg_control"))));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private Optional<ControlData> run() {
    PostgresTool.Result result =
        PostgresTool.run(
            settings.command("pg_controldata", directory.path().toString()), Map.of(), LIMIT);
    return result.ok() ? ControlData.parse(result.output()) : Optional.empty();
  }
}
