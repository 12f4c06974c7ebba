package dev.ordeal.agent.postgres.creation;

import dev.ordeal.agent.postgres.configuration.ServerConfiguration;
import dev.ordeal.agent.postgres.process.PostgresTool;
import dev.ordeal.agent.postgres.process.ServerSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads a parameter as the server would, including {@code ALTER SYSTEM} and included files. */
final class ParameterInFiles {
  private static final Duration LIMIT = Duration.ofSeconds(10);

  /** Messages about the files must not be taken for the value, which may be empty. */
  private static final String WITHOUT_MESSAGES = "exec \"$0\" \"$@\" 2>/dev/null";

  private ParameterInFiles() {}

  /** Empty if the configuration cannot be read. */
  static Optional<String> read(
      ServerSettings settings, ServerConfiguration configuration, String name) {
    List<String> command = new ArrayList<>(List.of("sh", "-c", WITHOUT_MESSAGES));
    command.addAll(
        settings.command("postgres", "-C", name, "-D", settings.dataDirectory().toString()));
    command.addAll(configuration.commandLine(Optional.empty()));
    return Optional.of(PostgresTool.run(command, Map.of(), LIMIT))
        .filter(PostgresTool.Result::ok)
        .map(PostgresTool.Result::output);
  }
}
