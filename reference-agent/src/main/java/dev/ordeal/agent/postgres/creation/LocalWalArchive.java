package dev.ordeal.agent.postgres.creation;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.postgres.configuration.ServerConfiguration;
import dev.ordeal.agent.postgres.control.WalArchive;
import dev.ordeal.agent.postgres.process.FileFailure;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.agent.postgres.storage.ArchiveCommand;
import dev.ordeal.agent.postgres.storage.UnarchivedSegments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/** Runs {@code archive_command} and {@code restore_command} on this machine. */
public record LocalWalArchive(ServerSettings settings, ServerConfiguration configuration)
    implements WalArchive {
  private static final Path RESTORED = Path.of("pg_wal", ".ordeal-history");

  @Override
  public boolean isUsed() {
    return !parameter("archive_mode").equals("off");
  }

  @Override
  public boolean showsHistory(int timeline) {
    // The files of a primary do not have this parameter.
    String command =
        configuration
            .dynamic()
            .postgresql()
            .recoveryParameters()
            .getOrDefault("restore_command", "");
    if (command.isEmpty()) {
      return false;
    }
    try {
      boolean succeeded = ArchiveCommand.succeeds(command, data(), RESTORED, name(timeline));
      return Files.deleteIfExists(data().resolve(RESTORED)) && succeeded;
    } catch (IOException e) {
      throw FileFailure.of("remove " + RESTORED, e);
    }
  }

  @Override
  public boolean addHistory(int timeline) {
    String command = parameter("archive_command");
    Optional<String> library = ParameterInFiles.read(settings, configuration, "archive_library");
    return !command.isEmpty()
        && library.orElse("").isEmpty()
        && ArchiveCommand.succeeds(
            command, data(), Path.of("pg_wal", name(timeline)), name(timeline));
  }

  @Override
  public String lastSegment() {
    try {
      return new UnarchivedSegments(data()).lastDone().orElse("");
    } catch (IOException e) {
      throw FileFailure.of("read the archive status", e);
    }
  }

  private Path data() {
    return settings.dataDirectory();
  }

  private String parameter(String name) {
    return ParameterInFiles.read(settings, configuration, name)
        .orElseThrow(() -> new PortFailure.Unavailable("could not read the parameter " + name));
  }

  private static String name(int timeline) {
    return String.format(Locale.ROOT, "%08X.history", timeline);
  }
}
