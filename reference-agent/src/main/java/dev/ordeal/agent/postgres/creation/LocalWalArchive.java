package dev.ordeal.agent.postgres.creation;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.postgres.configuration.ServerConfiguration;
import dev.ordeal.agent.postgres.control.WalArchive;
import dev.ordeal.agent.postgres.process.FileFailure;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.agent.postgres.storage.ArchiveCommand;
import dev.ordeal.agent.postgres.storage.UnarchivedSegments;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/**
 * Runs {@code archive_command} and {@code restore_command} on this machine.
 *
 * @param savePartials hands the queued partial segments to the {@link ArchiveBacklog}
 */
record LocalWalArchive(
    ServerSettings settings, ServerConfiguration configuration, Runnable savePartials)
    implements WalArchive {
  @Override
  public boolean isUsed() {
    return !parameter("archive_mode").equals("off");
  }

  @Override
  public Optional<String> history(int timeline) {
    // The files of a primary do not have this parameter.
    String command =
        configuration
            .dynamic()
            .postgresql()
            .recoveryParameters()
            .getOrDefault("restore_command", "");
    if (command.isEmpty()) {
      return Optional.empty();
    }
    // A command of an aborted promotion may still run, for another timeline.
    Path restored = Path.of("pg_wal", ".ordeal-history-" + timeline);
    Path file = data().resolve(restored);
    try {
      try {
        return ArchiveCommand.succeeds(command, data(), restored, name(timeline))
                && Files.exists(file)
            ? Optional.of(Files.readString(file, StandardCharsets.ISO_8859_1))
            : Optional.empty();
      } finally {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw FileFailure.of("read " + file, e);
    }
  }

  @Override
  public boolean addHistory(int timeline) {
    return add(name(timeline));
  }

  @Override
  public boolean addSegment() {
    var waiting = new UnarchivedSegments(data());
    try {
      Optional<String> oldest =
          waiting.names().stream().filter(it -> !UnarchivedSegments.mayBeRefused(it)).findFirst();
      if (oldest.isEmpty() || !add(oldest.get())) {
        return false;
      }
      waiting.markDone(oldest.get());
      return true;
    } catch (IOException e) {
      throw FileFailure.of("update the archive status", e);
    }
  }

  @Override
  public boolean isPartialQueued() {
    try {
      return new UnarchivedSegments(data())
          .names().stream().anyMatch(UnarchivedSegments::isPartial);
    } catch (IOException e) {
      throw FileFailure.of("read the archive status", e);
    }
  }

  @Override
  public void dequeuePartial() {
    savePartials.run();
  }

  private boolean add(String name) {
    String command = parameter("archive_command");
    Optional<String> library = ParameterInFiles.read(settings, configuration, "archive_library");
    return !command.isEmpty()
        && library.orElse("").isEmpty()
        && ArchiveCommand.succeeds(command, data(), Path.of("pg_wal", name), name);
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
