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
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs {@code archive_command} and {@code restore_command} on this machine. */
public record LocalWalArchive(ServerSettings settings, ServerConfiguration configuration)
    implements WalArchive {
  private static final Logger LOG = LoggerFactory.getLogger(LocalWalArchive.class);

  @Override
  public boolean isUsed() {
    return !parameter("archive_mode").equals("off");
  }

  @Override
  public Optional<String> history(int timeline) {
    return restore(name(timeline), file -> Files.readString(file, StandardCharsets.ISO_8859_1));
  }

  /** Whether {@code restore_command} returns that file. */
  boolean has(String name) {
    return restore(name, Files::size).isPresent();
  }

  private interface Reading<T> {
    T of(Path file) throws IOException;
  }

  private <T> Optional<T> restore(String name, Reading<T> reading) {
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
    Path restored = Path.of("pg_wal", ".ordeal-restored-" + name);
    Path file = data().resolve(restored);
    try {
      try {
        return ArchiveCommand.succeeds(command, data(), restored, name) && Files.exists(file)
            ? Optional.of(reading.of(file))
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
    return !partials().isEmpty();
  }

  @Override
  public void dequeuePartial(BooleanSupplier isPrimary) {
    var waiting = new UnarchivedSegments(data());
    try {
      if (waiting.names().stream().allMatch(UnarchivedSegments::mayBeRefused)) {
        return;
      }
      for (String name : partials()) {
        if (hasLibrary()) {
          setAside(waiting, name);
        } else if (add(name)) {
          waiting.markDone(name);
        } else if (isPrimary.getAsBoolean() && addSegment() && isPrimary.getAsBoolean()) {
          if (!add(name)) {
            LOG.info("assuming that the archive has {} from an earlier promotion", name);
          }
          waiting.markDone(name);
        }
      }
    } catch (NoSuchFileException _) {
      // The archiver was first.
    } catch (IOException e) {
      throw FileFailure.of("update the archive status", e);
    }
  }

  private void setAside(UnarchivedSegments waiting, String name) throws IOException {
    UnarchivedSegments saved = UnarchivedSegments.savedBeside(data());
    try {
      waiting.handOver(name, saved);
      LOG.warn("archive_library has not taken {}; archive or delete it", saved.file(name));
    } catch (NoSuchFileException _) {
      // The archiver was first.
      saved.release(name);
    }
  }

  private List<String> partials() {
    try {
      return new UnarchivedSegments(data())
          .names().stream().filter(UnarchivedSegments::isPartial).toList();
    } catch (IOException e) {
      throw FileFailure.of("read the archive status", e);
    }
  }

  private boolean add(String name) {
    String command = parameter("archive_command");
    return !command.isEmpty()
        && !hasLibrary()
        && ArchiveCommand.succeeds(command, data(), Path.of("pg_wal", name), name);
  }

  private boolean hasLibrary() {
    return !ParameterInFiles.read(settings, configuration, "archive_library").orElse("").isEmpty();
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
