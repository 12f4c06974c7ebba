package dev.ordeal.agent.postgres.storage;

import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.postgres.process.PostgresTool;
import dev.ordeal.agent.postgres.process.ServerSettings;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Reads the control file with pg_controldata. */
public record ControlFile(ServerSettings settings, DataDirectory directory) {
  private static final Duration LIMIT = Duration.ofSeconds(10);

  /** Empty if the control file is missing or unreadable. */
  public Optional<ControlData> read() {
    return directory.state() == Server.DataDirectory.VALID ? readAnyway() : Optional.empty();
  }

  /** As {@link #read}, also for data marked as unfinished. */
  public Optional<ControlData> readAnyway() {
    PostgresTool.Result result =
        PostgresTool.run(
            settings.command("pg_controldata", directory.path().toString()), Map.of(), LIMIT);
    return result.ok() ? ControlData.parse(result.output()) : Optional.empty();
  }
}
