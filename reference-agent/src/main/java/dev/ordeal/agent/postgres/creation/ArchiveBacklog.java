package dev.ordeal.agent.postgres.creation;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.control.ServerComponents;
import dev.ordeal.agent.postgres.control.WalArchive;
import dev.ordeal.agent.postgres.process.FileFailure;
import dev.ordeal.agent.postgres.process.PostgresTool;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.agent.postgres.storage.ArchiveCommand;
import dev.ordeal.agent.postgres.storage.DataDirectory;
import dev.ordeal.agent.postgres.storage.UnarchivedSegments;
import dev.ordeal.world.Moment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets the WAL that a former primary has not archived into the archive. Its successor does not
 * archive it, and a rewind, a new copy and a standby's restartpoint all remove it. What cannot be
 * archived soon waits in {@code DATA_DIR.unarchived}, so that the node can rejoin meanwhile.
 */
final class ArchiveBacklog {
  private static final Logger LOG = LoggerFactory.getLogger(ArchiveBacklog.class);
  private static final Duration DELAY_OF_REJOIN = Duration.ofSeconds(5);
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

  /** More than one: a command may reject a file that it had archived just before a crash. */
  private static final int FAILURES_PER_ROUND = 3;

  private final ServerSettings settings;
  private final DataDirectory directory;
  private final ServerComponents parts;
  private final UnarchivedSegments waiting;
  private final UnarchivedSegments saved;
  private final AtomicBoolean saving = new AtomicBoolean();
  private final AtomicBoolean archiving = new AtomicBoolean();

  /** The number of server starts at which {@link #isSafeToFollow} last finished its work. */
  private volatile long safeAtStarts = -1;

  ArchiveBacklog(ServerInstallation installation, ServerComponents parts) {
    this.settings = installation.settings();
    this.directory = installation.directory();
    this.parts = parts;
    Path data = directory.path().toAbsolutePath();
    this.waiting = new UnarchivedSegments(data);
    this.saved = new UnarchivedSegments(data.resolveSibling(data.getFileName() + ".unarchived"));
  }

  WalArchive archive() {
    return new LocalWalArchive(settings, parts.configuration(), this::savePartialsOfPrimary);
  }

  /**
   * Before a start as a standby.
   *
   * @param source its upstream; without one it may be promoted, and archive its WAL itself
   */
  void beforeStandby(Optional<Upstream> source) {
    restoreLostStatus();
    if (source.isPresent()) {
      saveUnless(List.of("off", "always"), source);
    }
    try {
      if (waiting.names().stream().anyMatch(UnarchivedSegments::isPartial)
          && parameter("archive_mode").equals(Optional.of("always"))) {
        savePartials();
      }
    } catch (IOException e) {
      LOG.warn("could not save a partial WAL segment: {}", e.toString());
    }
  }

  private synchronized void savePartialsOfPrimary() {
    try {
      // A rewind may have begun since the caller looked.
      if (parts.postmaster().isAlive()) {
        savePartials();
      }
    } catch (IOException e) {
      throw FileFailure.of("save a partial WAL segment", e);
    }
  }

  /** One that the archive refuses would block the archiver. */
  private synchronized void savePartials() throws IOException {
    for (String name : waiting.names()) {
      if (UnarchivedSegments.isPartial(name)) {
        try {
          waiting.handOver(name, saved);
        } catch (NoSuchFileException _) {
          // The archiver was first.
          saved.release(name);
        } catch (IOException e) {
          LOG.warn("giving up {}, which recovery does not read: {}", name, e.toString());
          waiting.markDone(name);
          if (Files.isDirectory(saved.data())) {
            saved.release(name);
          }
        }
      }
    }
    resume();
  }

  /** Whether a running standby may get an upstream; if not, saves its WAL in the background. */
  boolean isSafeToFollow(Upstream source) {
    long starts = parts.state().starts();
    if (safeAtStarts == starts || !waiting.isAny()) {
      return true;
    }
    inBackground(
        saving,
        () -> {
          saveUnless(List.of("off", "always"), Optional.of(source));
          safeAtStarts = starts;
        });
    return false;
  }

  /** Before a rewind or a copy from {@code source}. */
  void beforeOverwrite(Optional<Upstream> source) {
    if (directory.state() != Server.DataDirectory.UNFINISHED) {
      restoreLostStatus();
      saveUnless(List.of("off"), source);
    }
  }

  /** pg_rewind copies the status files of its source, which archives those segments itself. */
  void afterRewind() {
    try {
      waiting.skipFrom(0);
    } catch (IOException e) {
      throw FileFailure.of("update the archive status after pg_rewind", e);
    }
  }

  private void restoreLostStatus() {
    try {
      if (parts
              .configuration()
              .parameter("archive_mode")
              .filter(mode -> !mode.equals("off"))
              .isPresent()
          && directory.isInProduction()
          && Files.notExists(directory.path().resolve("backup_label"))) {
        waiting.restoreLostStatus();
      }
    } catch (IOException e) {
      LOG.warn("could not look for WAL segments without an archive status: {}", e.toString());
    }
  }

  /** Failures are {@link PortFailure.Unavailable}: they are no reason to remove the data. */
  private synchronized void saveUnless(List<String> archiveModes, Optional<Upstream> source) {
    try {
      if (!waiting.isAny()
          || parameter("archive_mode").filter(archiveModes::contains).isPresent()) {
        return;
      }
      Optional<Integer> abandoned =
          source.flatMap(leader -> AbandonedTimelines.first(parts, leader));
      if (abandoned.isPresent()) {
        waiting.skipFrom(abandoned.get());
      }
      waiting.skipPlaceholders();
      Path parent = saved.data().resolveSibling(".");
      archiveInPlace(waiting.fitInto(parent) ? DELAY_OF_REJOIN : ArchiveCommand.LIMIT);
      savePartials();
      if (waiting.isAny() && !waiting.fitInto(parent)) {
        throw new IOException("not enough free space for " + saved.data());
      }
      for (String name : waiting.names()) {
        PostgresTool.requireNotCanceled();
        waiting.handOver(name, saved);
      }
    } catch (IOException e) {
      throw new PortFailure.Unavailable(
          "could not save unarchived WAL: "
              + e.getMessage()
              + "; repair archive_command, or give it up by deleting pg_wal/archive_status/*.ready",
          e);
    } finally {
      resume();
    }
  }

  private void archiveInPlace(Duration limit) throws IOException {
    Moment end = parts.world().monotonic().plus(limit);
    try {
      if (!parts.postmaster().isAlive()) {
        // The command may have been corrected since the server stopped.
        parts.configuration().write(directory.hasStandbySignal());
      }
      String command = command();
      for (String name : waiting.names()) {
        boolean promoted = parts.postmaster().isAlive() && !directory.hasStandbySignal();
        if (promoted || parts.world().monotonic().isAfter(end)) {
          return;
        }
        try {
          ArchiveCommand.run(command, directory.path(), Path.of("pg_wal", name), limit);
          waiting.markDone(name);
        } catch (PortFailure e) {
          if (!UnarchivedSegments.mayBeRefused(name)) {
            throw e;
          }
          LOG.warn("could not archive {}: {}", name, e.getMessage());
        }
      }
    } catch (PortFailure e) {
      LOG.warn("could not archive the remaining WAL: {}", e.getMessage());
    }
  }

  /** Archives the saved files in the background, until none is left. */
  void resume() {
    if (saved.isAny()) {
      inBackground(
          archiving,
          () -> {
            Duration pause = FIRST_PAUSE;
            while (saved.isAny()) {
              parts.world().sleep(pause);
              // Commands such as pgBackRest read the control file.
              if (directory.state() == Server.DataDirectory.VALID) {
                archiveSaved();
                pause = Collections.min(List.of(pause.multipliedBy(2), LONGEST_PAUSE));
              }
            }
          });
    }
  }

  private void archiveSaved() {
    try {
      // Before the attempts, so that a file gets one after the archive was seen to work.
      int lastTimeline = waiting.lastDone().map(UnarchivedSegments::timeline).orElse(0);
      boolean hasTried = false;
      try {
        tryEachSaved(command());
        hasTried = true;
      } finally {
        giveUpRefused(hasTried, lastTimeline);
      }
    } catch (IOException | PortFailure e) {
      LOG.warn("could not archive the WAL in {}: {}", saved.data(), e.getMessage());
    }
  }

  private void tryEachSaved(String command) throws IOException {
    int failures = 0;
    for (String name : saved.names()) {
      if (!archiveSaved(command, name)
          && !UnarchivedSegments.mayBeRefused(name)
          && ++failures == FAILURES_PER_ROUND) {
        return;
      }
    }
  }

  /**
   * A later primary adds the history files that the archive lacks. The WAL of a partial segment is
   * also in the first segment of the next timeline, so it is kept only until that is archived, or
   * until this node follows a primary that archives it.
   *
   * @param hasTried false without an {@code archive_command}, which a later primary lacks too
   * @param lastTimeline of the last segment that this node need not archive any more
   */
  private synchronized void giveUpRefused(boolean hasTried, int lastTimeline) throws IOException {
    List<String> names = saved.names();
    if (!names.stream().allMatch(UnarchivedSegments::mayBeRefused)) {
      return;
    }
    boolean follows = directory.hasStandbySignal() && parts.configuration().upstream().isPresent();
    boolean isOff = parameter("archive_mode").equals(Optional.of("off"));
    for (String name : names) {
      if (UnarchivedSegments.isHistory(name)
          ? hasTried
          : follows || isOff || UnarchivedSegments.timeline(name) < lastTimeline) {
        saved.release(name);
        LOG.info("giving up {}, which a restore does not need from this node", name);
      }
    }
  }

  private boolean archiveSaved(String command, String name) throws IOException {
    try {
      ArchiveCommand.run(command, directory.path(), saved.file(name), ArchiveCommand.LIMIT);
    } catch (PortFailure e) {
      LOG.warn(
          "could not archive {}: {}{}",
          saved.file(name),
          e.getMessage(),
          UnarchivedSegments.isPartial(name) ? "" : "; point-in-time recovery needs this file");
      return false;
    }
    synchronized (this) {
      saved.release(name);
    }
    LOG.info("archived {}", saved.file(name));
    return true;
  }

  private String command() {
    return parameter("archive_command")
        .filter(command -> !command.isEmpty() && parameter("archive_library").orElse("").isEmpty())
        .orElseThrow(() ->
            new PortFailure.Refused("no archive_command is in effect; archive the files manually"));
  }

  private Optional<String> parameter(String name) {
    return ParameterInFiles.read(settings, parts.configuration(), name);
  }

  private void inBackground(AtomicBoolean running, Runnable work) {
    if (running.compareAndSet(false, true)) {
      parts
          .world()
          .group("archive")
          .spawn(
              "archive remaining WAL",
              () -> {
                try {
                  work.run();
                } catch (PortFailure e) {
                  LOG.warn("{}", e.getMessage());
                } finally {
                  running.set(false);
                }
                resume();
              });
    }
  }
}
