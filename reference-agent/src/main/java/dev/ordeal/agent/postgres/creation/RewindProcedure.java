package dev.ordeal.agent.postgres.creation;

import dev.ordeal.agent.configuration.ServerParameters;
import dev.ordeal.agent.cycle.Cancellation;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.connection.Connections;
import dev.ordeal.agent.postgres.control.ServerComponents;
import dev.ordeal.agent.postgres.process.FileFailure;
import dev.ordeal.agent.postgres.process.PostgresTool;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.agent.postgres.storage.ControlData;
import dev.ordeal.agent.postgres.storage.ControlFile;
import dev.ordeal.agent.postgres.storage.DataDirectory;
import dev.ordeal.world.Moment;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs pg_rewind, once its source and its target are ready for it.
 *
 * <p>Before PostgreSQL 16, pg_rewind finds nothing to do until the source has completed the
 * checkpoint after its promotion. It needs the WAL since the last common checkpoint, which the
 * checkpoints of crash recovery could remove. The rewound server becomes consistent only with a
 * record past its minimum recovery point, which an idle source does not write.
 */
final class RewindProcedure {
  private static final Logger LOG = LoggerFactory.getLogger(RewindProcedure.class);

  /** Printed by pg_rewind before it writes. */
  private static final String REWIND_WRITES = "rewinding from last common checkpoint";

  /** Before this version pg_rewind takes a server's timeline from its last checkpoint. */
  private static final int NEEDS_NO_CHECKPOINT = 16;

  private static final String HAS_CHECKPOINT =
      "SELECT pg_catalog.left(redo_wal_file, 8)"
          + " = pg_catalog.left(pg_catalog.pg_walfile_name(pg_catalog.pg_current_wal_lsn()), 8)"
          + " FROM pg_catalog.pg_control_checkpoint()";
  private static final Duration CHECKPOINT_WAIT = Duration.ofSeconds(10);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /** The highest value on 32-bit systems. */
  private static final String KEEP_ALL_WAL = "--wal_keep_size=2097151MB";

  private final ServerInstallation installation;
  private final ServerSettings settings;
  private final DataDirectory directory;
  private final ServerComponents parts;
  private final ArchiveBacklog backlog;

  RewindProcedure(ServerInstallation installation, ServerComponents parts, ArchiveBacklog backlog) {
    this.installation = installation;
    this.settings = installation.settings();
    this.directory = installation.directory();
    this.parts = parts;
    this.backlog = backlog;
  }

  /** If pg_rewind fails after it began to write, the directory stays marked as unfinished. */
  void run(Upstream leader, String source, Map<String, String> variables) {
    Optional<ControlData> crashed =
        parts.directory().control().filter(control -> !control.isCleanlyStopped());
    parts.directory().releaseReserveIfFull();
    backlog.beforeOverwrite(Optional.of(leader));
    // A primary's configuration, which the archiving may just have written, has no restore_command.
    parts.configuration().write(true);
    boolean needsCheckpoint = directory.majorVersion() < NEEDS_NO_CHECKPOINT;
    // Recovery writes WAL that only a rewind undoes, so it must not begin without a source.
    if (needsCheckpoint || crashed.isPresent()) {
      awaitSource(leader, needsCheckpoint);
    }
    crashed.ifPresent(this::recover);
    List<String> command =
        settings.command(
            "pg_rewind", "--target-pgdata=" + directory.path(), "--source-server=" + source);
    command.addAll(parts.configuration().forRewind());
    ParameterInFiles.read(settings, parts.configuration(), "restore_command")
        .filter(value -> !value.isEmpty())
        .ifPresent(restore -> restoreMissingWal(command, restore));
    PostgresTool.requireNotCanceled();
    directory.unfinished().begin("pg_rewind from " + leader.name());
    var wrote = new AtomicBoolean();
    try {
      rewind(leader, command, variables, wrote);
    } catch (PortFailure e) {
      // Otherwise a part of the output may be unread.
      boolean hasEnded = e instanceof PortFailure.Refused || Cancellation.current().isRequested();
      if (hasEnded && !wrote.get()) {
        directory.unfinished().end();
      }
      throw e;
    } finally {
      directory.unfinished().interrupted();
    }
  }

  /** Before PostgreSQL 15 pg_rewind reads the parameter from the data directory only. */
  private void restoreMissingWal(List<String> command, String restoreCommand) {
    command.add("--restore-target-wal");
    if (!settings.isConfiguredInData() && directory.majorVersion() < 15) {
      try {
        Files.writeString(
            directory.path().resolve("postgresql.conf"),
            "restore_command = " + ServerParameters.quoted(restoreCommand) + "\n");
      } catch (IOException e) {
        throw FileFailure.of("write postgresql.conf for pg_rewind", e);
      }
    }
  }

  private void rewind(
      Upstream leader, List<String> command, Map<String, String> variables, AtomicBoolean wrote) {
    installation.slotCopies().forget();
    PostgresTool.Result result =
        PostgresTool.work(command, variables)
            .idleLimit(ReplicaCreation.IDLE_LIMIT)
            .untranslated()
            .onLine(line -> wrote.compareAndSet(false, line.contains(REWIND_WRITES)))
            .run();
    if (result.ok() && wrote.get()) {
      new ControlFile(settings, directory)
          .readAnyway()
          .ifPresent(now -> directory.undoneTimelines().removeAfter(now.latestTimeline()));
      backlog.afterRewind();
    }
    PostgresTool.requireSuccess(command, result);
    directory.unfinished().end();
    if (wrote.get()) {
      requestWalRecord(leader);
    }
  }

  private void awaitSource(Upstream leader, boolean needsCheckpoint) {
    Moment end = parts.world().monotonic().plus(CHECKPOINT_WAIT);
    try (Connection session = Connections.open(settings, leader);
        Statement statement = session.createStatement()) {
      while (needsCheckpoint && !hasCheckpoint(statement)) {
        PostgresTool.requireNotCanceled();
        if (parts.world().monotonic().isAfter(end)) {
          throw new PortFailure.Unavailable(
              "pg_rewind has to wait for the first checkpoint of "
                  + leader.name()
                  + " after its promotion");
        }
        parts.world().sleep(POLL_INTERVAL);
      }
    } catch (SQLException e) {
      throw new PortFailure.Refused(
          "could not use " + leader.name() + " as the source of pg_rewind: " + e.getMessage(), e);
    }
  }

  private static boolean hasCheckpoint(Statement statement) throws SQLException {
    try (ResultSet rows = statement.executeQuery(HAS_CHECKPOINT)) {
      return rows.next() && rows.getBoolean(1);
    }
  }

  /**
   * Completes crash recovery. If pg_rewind did that, the checkpoints would remove the WAL that it
   * reads next. Single-user mode rejects {@code standby.signal}.
   */
  private void recover(ControlData control) {
    List<String> command =
        settings.command("postgres", "--single", "-D", directory.path().toString());
    command.addAll(parts.configuration().commandLine(Optional.of(control)));
    command.addAll(List.of(KEEP_ALL_WAL, "--archive_mode=off", "template1"));
    boolean wasStandby = directory.hasStandbySignal();
    directory.writeStandbySignal(false);
    try {
      PostgresTool.work(command, Map.of()).idleLimit(ReplicaCreation.IDLE_LIMIT).runOrFail();
    } finally {
      directory.writeStandbySignal(wasStandby);
    }
  }

  /**
   * Makes the source write a WAL record. A rewound server accepts connections only after it has
   * replayed past minRecoveryPoint. At the start of a segment that point lies behind the segment's
   * header, and without a new record the server never passes it.
   */
  private void requestWalRecord(Upstream leader) {
    try (Connection session = Connections.open(settings, leader);
        Statement statement = session.createStatement()) {
      statement.execute("SELECT pg_logical_emit_message(false, 'rewound', '')");
    } catch (SQLException e) {
      LOG.warn(
          "could not write a WAL record on {} after pg_rewind; this replica may not start until the"
              + " primary writes: {}",
          leader.name(),
          e.getMessage());
    }
  }
}
