package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.postgres.configuration.NamesInFile;
import dev.ordeal.agent.postgres.connection.ServerAnswer;
import dev.ordeal.agent.postgres.connection.SyncRepProcess;
import dev.ordeal.agent.postgres.process.ServerProcess;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.Moment;
import dev.ordeal.world.Task;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out from when commits wait as {@code synchronous_standby_names} says. A session and {@code
 * pg_stat_replication} show a new value at once, but during a checkpoint it can take minutes to
 * have an effect. It also watches a standby, whose result stays valid after a promotion.
 *
 * <p>A backend flushes its commit before it checks whether to wait. A position that is queried
 * after the reloads therefore covers every commit that did not wait.
 */
final class SynchronousNamesWatch {
  private static final Logger LOG = LoggerFactory.getLogger(SynchronousNamesWatch.class);
  private static final Duration POSTMASTER_LIMIT = Duration.ofSeconds(10);
  private static final long FIRST_PAUSE_MILLIS = 10;
  private static final long LONGEST_PAUSE_MILLIS = 250;

  private final ServerComponents parts;
  private @Nullable Task task;
  private long seenStarts;
  private Optional<Loaded> loaded = Optional.empty();
  private Optional<Lsn> position = Optional.empty();

  /** The contents of the file, for one start of the server. */
  private record Version(NamesInFile names, long starts) {}

  private record Loaded(Version version, Moment by) {}

  SynchronousNamesWatch(ServerComponents parts) {
    this.parts = parts;
  }

  /**
   * The WAL position after which all commits wait according to the names in {@code answer}. On a
   * standby, where it applies from a promotion on, the end of its WAL; the names may then also be
   * those that were written last. Empty until the processes have been seen to reload. Does not
   * block.
   *
   * @param asked when the query for {@code answer} began
   */
  synchronized Optional<Lsn> effectiveAt(ServerAnswer answer, Moment asked) {
    Version version = version();
    if (seenStarts != version.starts) {
      seenStarts = version.starts;
      // The processes of a standby have read the file when they started, and no commit has preceded
      // that.
      parts
          .configuration()
          .namesAtLaunch(seenStarts)
          .filter(names -> names.complete() && answer.recovery().isPresent())
          .ifPresent(names -> {
            loaded =
                Optional.of(
                    new Loaded(new Version(names, seenStarts), asked.minus(Duration.ofNanos(1))));
            position = Optional.empty();
          });
    }
    if (loaded.filter(known -> keepsWaiting(known, version, answer, asked)).isPresent()) {
      watch(version);
      return answer.position();
    }
    Optional<Loaded> current = loaded.filter(known -> known.version.equals(version));
    if (!version.names.are(answer.names())) {
      if (current.isPresent()) {
        // ALTER SYSTEM overrides the file.
        loaded = Optional.empty();
      }
      return Optional.empty();
    }
    if (current.isEmpty()) {
      watch(version);
    }
    if (current.filter(known -> known.by.isBefore(asked)).isEmpty()) {
      return Optional.empty();
    }
    position = position.or(answer::location);
    return position.or(answer::position);
  }

  /**
   * Whether a standby is between two values that both make commits wait. It need not have reloaded:
   * the checkpointer only publishes whether the parameter is empty, and the WAL senders of a
   * standby confirm no commit until they have read the file again.
   */
  private static boolean keepsWaiting(
      Loaded known, Version now, ServerAnswer answer, Moment asked) {
    NamesInFile before = known.version.names;
    return answer.recovery().isPresent()
        && known.by.isBefore(asked)
        && known.version.starts == now.starts
        && now.names.complete()
        && now.names.changes() == before.changes() + 1
        && now.names.neverEmptySince(before)
        && (now.names.are(answer.names()) || before.are(answer.names()));
  }

  private Version version() {
    return new Version(parts.configuration().namesInFile(), parts.state().starts());
  }

  private void watch(Version version) {
    if (task != null && !task.isDone()) {
      return;
    }
    // The checkpointer only publishes whether the parameter is empty.
    boolean needsCheckpointer =
        loaded
            .map(Loaded::version)
            .filter(old -> old.starts == version.starts && version.names.neverEmptySince(old.names))
            .isEmpty();
    task =
        parts
            .group()
            .spawn("reload of the synchronous standbys", () -> await(version, needsCheckpointer));
  }

  /** Ends when the file changes or a query fails; the next inspection then starts it again. */
  private void await(Version version, boolean needsCheckpointer) {
    try {
      List<SyncRepProcess> beforeSignal = signal();
      List<SyncRepProcess> now = parts.queries().syncRepProcesses();
      var progress = new ReloadProgress(now, needsCheckpointer);
      long pause = FIRST_PAUSE_MILLIS;
      while (version.equals(version())) {
        if (progress.update(beforeSignal, now)) {
          beforeSignal = signal();
        } else if (progress.isComplete()) {
          recordLoaded(version);
          return;
        }
        parts.world().sleep(Duration.ofMillis(pause));
        pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS);
        now = parts.queries().syncRepProcesses();
      }
    } catch (SQLException e) {
      LOG.debug("could not check the reload of synchronous_standby_names: {}", e.getMessage());
    }
  }

  /**
   * Delivers SIGHUP to all processes: the postmaster passes it on before it accepts the next
   * connection. Returns their state before that.
   */
  private List<SyncRepProcess> signal() throws SQLException {
    List<SyncRepProcess> before = parts.queries().syncRepProcesses();
    if (!parts.postmaster().signal(ServerProcess.Signal.HUP)
        || !parts.queries().answersNewConnection(POSTMASTER_LIMIT)) {
      throw new SQLException("the postmaster has not passed on SIGHUP");
    }
    return before;
  }

  private synchronized void recordLoaded(Version version) {
    loaded = Optional.of(new Loaded(version, parts.world().monotonic()));
    position = Optional.empty();
  }
}
