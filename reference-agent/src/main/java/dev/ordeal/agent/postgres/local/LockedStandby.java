package dev.ordeal.agent.postgres.local;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.cycle.Timestamps;
import dev.ordeal.agent.postgres.connection.ServerAnswer;
import dev.ordeal.agent.postgres.control.DataFiles;
import dev.ordeal.agent.postgres.process.PostgresTool;
import dev.ordeal.agent.postgres.process.ProcessTitles;
import dev.ordeal.agent.postgres.process.ServerProcess;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.agent.postgres.storage.ControlData;
import dev.ordeal.agent.postgres.storage.WalEnd;
import dev.ordeal.agent.postgres.storage.WalFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Inspects and promotes a standby without SQL. If the primary fails while it has a catalog locked,
 * as in {@code VACUUM FULL}, every standby keeps that lock, even across a restart. It can block all
 * logins and statements, and only a promotion releases it.
 */
final class LockedStandby {
  private static final Duration SIGNAL_LIMIT = Duration.ofSeconds(5);

  private final ServerSettings settings;
  private final ProcessTitles titles;
  private final DataFiles directory;
  private volatile Optional<ServerAnswer> lastAnswer = Optional.empty();

  /** The startup process that {@link #walEnd} belongs to. */
  private Optional<Long> searchedFor = Optional.empty();

  private WalFolder.Search walEnd;

  LockedStandby(ServerSettings settings, ProcessTitles titles, DataFiles directory) {
    this.settings = settings;
    this.titles = titles;
    this.directory = directory;
    this.walEnd = directory.timelineFiles().folder().newSearch();
  }

  /** Keeps an answer by SQL for what no file shows. */
  ServerAnswer remember(ServerAnswer answer) {
    lastAnswer = Optional.of(answer);
    return answer;
  }

  void forget() {
    lastAnswer = Optional.empty();
  }

  /** Empty unless the server is in recovery. */
  Optional<Long> startupProcess() {
    return titles.startup();
  }

  /**
   * Empty unless the server is a standby and the end of its WAL is known. The replayed position is
   * that of the control file, a lower bound.
   */
  synchronized Optional<ServerAnswer> status() throws SQLException {
    Optional<Long> startup = directory.hasStandbySignal() ? startupProcess() : Optional.empty();
    if (!startup.equals(searchedFor)) {
      searchedFor = startup;
      walEnd = directory.timelineFiles().folder().newSearch();
    }
    try {
      Optional<ControlData> control =
          startup.flatMap(_ -> directory.control()).filter(ControlData::wasReplica);
      return control.isPresent() ? status(control.get()) : Optional.empty();
    } catch (IOException | PortFailure e) {
      throw new SQLException("could not inspect a standby with a locked catalog: " + e, e);
    }
  }

  private Optional<ServerAnswer> status(ControlData control) throws IOException {
    Optional<WalEnd.Point> end =
        walEnd.find(control.latestTimeline(), control.position(), control.walSizes());
    if (end.isEmpty() || isPastFork(end.get())) {
      return Optional.empty();
    }
    var recovery =
        new ServerAnswer.Recovery(
            end.map(WalEnd.Point::timeline),
            end.map(WalEnd.Point::position),
            new ServerAnswer.Replay(
                Optional.of(control.position()), Optional.empty(), false, false, false),
            new ServerAnswer.Receiver(titles.receiverStreams(), Optional.empty(), Optional.empty()),
            Optional.of(control.walSizes()));
    Optional<ServerAnswer> last = lastAnswer;
    return Optional.of(
        new ServerAnswer(
            last.isPresent() ? last.get().instance() : instance(control),
            control.latestTimeline(),
            Optional.empty(),
            Optional.of(recovery),
            last.map(ServerAnswer::names).orElse(""),
            List.of()));
  }

  /** Only the server could then tell which branch it follows. */
  private boolean isPastFork(WalEnd.Point end) throws IOException {
    return !directory.timelineFiles().forkedBefore(end.timeline(), end.position()).isEmpty();
  }

  /** With the major version only; the postmaster writes {@code postmaster.opts} as it starts. */
  private ServerAnswer.Instance instance(ControlData control) throws IOException {
    Instant started =
        Files.getLastModifiedTime(settings.dataDirectory().resolve("postmaster.opts")).toInstant();
    String major = Files.readString(settings.dataDirectory().resolve("PG_VERSION")).strip();
    return new ServerAnswer.Instance(
        Timestamps.compact(started).replace('T', ' '),
        Integer.parseInt(major) * 10_000,
        Optional.of(control.systemIdentifier()));
  }

  /** Returns the id of the startup process, or nothing if the postmaster was not signalled. */
  Optional<Long> requestPromotion() throws SQLException {
    Optional<Long> startup = startupProcess();
    List<String> command =
        settings.command("pg_ctl", "promote", "-W", "-D", settings.dataDirectory().toString());
    try {
      return PostgresTool.run(command, Map.of(), SIGNAL_LIMIT).ok() ? startup : Optional.empty();
    } catch (PortFailure e) {
      throw new SQLException(e.getMessage(), e);
    }
  }

  /** Returns the number of terminated sessions. */
  int endRecoveryConflict() {
    int terminated = 0;
    for (long pid : titles.backendsDuringConflict()) {
      Optional<ServerProcess.Child> backend = titles.postmaster().child(pid);
      if (backend.isPresent() && backend.get().terminate()) {
        terminated++;
      }
    }
    return terminated;
  }
}
