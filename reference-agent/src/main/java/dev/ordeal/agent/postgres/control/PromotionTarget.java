package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.postgres.connection.ServerAnswer;
import dev.ordeal.agent.postgres.storage.SkippedTimelines;
import dev.ordeal.agent.postgres.storage.TimelineFiles;
import dev.ordeal.agent.postgres.storage.WalFolder;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.Moment;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a promotion continue the timeline on which the WAL ends.
 *
 * <p>PostgreSQL copies the history of its recovery target, from the archive if possible, even if
 * replay has not reached that timeline. The positions in the new history then do not ascend, and
 * pg_rewind misses changes. Only a restart takes a target back, and only as long as recovery does
 * not find its history file again.
 *
 * <p>The archive may also have a placeholder for the server's own timeline, from a primary that
 * skipped it. The new history would then lack all earlier timelines.
 */
final class PromotionTarget {
  private static final Logger LOG = LoggerFactory.getLogger(PromotionTarget.class);
  private static final Duration IDLE_REPLAY = Duration.ofSeconds(3);
  private static final Duration STOP_LIMIT = Duration.ofSeconds(10);
  private static final Duration START_LIMIT = Duration.ofDays(1);

  private final ServerOperations operations;
  private final ServerComponents parts;
  private final TimelineFiles files;
  private final WalArchive archive;
  private final SortedMap<Integer, String> setAside = new ConcurrentSkipListMap<>();
  private boolean archiveIsOff;

  PromotionTarget(ServerOperations operations, WalArchive archive) {
    this.archive = archive;
    this.operations = operations;
    this.parts = operations.parts();
    this.files = parts.directory().timelineFiles();
  }

  /** May take long. The archive may stay off until {@link #release}. */
  void prepare() {
    Optional<Server.Wal> wal = operations.inspection().last().map(Server::wal);
    Optional<Integer> timeline = wal.flatMap(Server.Wal::timeline);
    Optional<Lsn> end = wal.flatMap(Server.Wal::position);
    if (timeline.isEmpty() || end.isEmpty()) {
      return;
    }
    try {
      if (!files.unreached(timeline.get(), end.get()).isEmpty()
          || isPlaceholderInArchive(timeline.get())) {
        restartIfMisled();
      }
    } catch (IOException | SQLException e) {
      throw new PortFailure.Unavailable("could not prepare the promotion: " + e.getMessage(), e);
    }
  }

  private void restartIfMisled() throws IOException, SQLException {
    boolean ended = awaitEndOfWal();
    ServerAnswer last = parts.query(LocalQueries.Session.WORK);
    int timeline = last.timeline().orElseThrow(() -> new SQLException("its timeline is unknown"));
    SortedMap<Integer, String> unreached =
        last.position().isEmpty()
            ? new TreeMap<>()
            : files.unreached(timeline, last.position().get());
    if (isPlaceholderInArchive(timeline)) {
      LOG.warn(
          "restarting without restore_command before the promotion: the archive has only a"
              + " placeholder for the history of timeline {}{}",
          timeline,
          ended ? "" : "; WAL that only the archive has is not replayed");
      restartWithout(unreached);
    } else if (!unreached.isEmpty() && ended) {
      LOG.info(
          "restarting before the promotion: the WAL does not lead to timeline {}",
          unreached.lastKey());
      restartWithout(unreached);
    } else if (!unreached.isEmpty()) {
      LOG.warn(
          "promoting although replay has not reached timeline {}, since the archive may have more"
              + " WAL; if it does not, reinitialize former primaries instead of rewinding them",
          unreached.lastKey());
    }
  }

  /** Waits as long as the promotion would wait for the archive: until the server is stopped. */
  private boolean isPlaceholderInArchive(int timeline) throws IOException {
    if (timeline == 1 || archiveIsOff() || !parts.configuration().dynamic().hasArchive()) {
      return false;
    }
    long starts = parts.state().starts();
    var answer = new CompletableFuture<Optional<String>>();
    parts
        .group()
        .spawn(
            "read the archived history",
            () -> {
              try {
                answer.complete(archive.history(timeline));
              } catch (PortFailure e) {
                answer.completeExceptionally(e);
              }
            });
    while (!answer.isDone()) {
      if (!parts.postmaster().isAlive() || starts != parts.state().starts()) {
        throw new IOException("PostgreSQL was stopped");
      }
      parts.pauseBetweenChecks();
    }
    if (answer.isCompletedExceptionally()) {
      throw new IOException(answer.exceptionNow().getMessage(), answer.exceptionNow());
    }
    return answer.resultNow().filter(SkippedTimelines::isPlaceholder).isPresent();
  }

  /** False if replay stands still, but the archive may have more WAL. */
  private boolean awaitEndOfWal() throws SQLException {
    parts.configuration().streamFrom(Optional.empty());
    operations.reload().rewriteAndReload();
    if (!parts.queries().answersNewConnection(STOP_LIMIT)) {
      throw new SQLException("the postmaster does not answer");
    }
    var conflicts = new RecoveryConflicts(parts, "the promotion");
    Optional<Lsn> replayed = Optional.empty();
    Moment advancedAt = parts.world().monotonic();
    while (!parts.queries().sleepsWithoutUpstream()) {
      Optional<Lsn> now = parts.query(LocalQueries.Session.WORK).replayed();
      if (!now.equals(replayed)) {
        replayed = now;
        advancedAt = parts.world().monotonic();
      } else if (parts.world().monotonic().isAfter(advancedAt.plus(IDLE_REPLAY))) {
        return false;
      }
      conflicts.endIfDue();
      parts.pauseBetweenChecks();
    }
    return true;
  }

  private void restartWithout(SortedMap<Integer, String> histories) throws IOException {
    operations.stop().halt(StopMode.FAST, STOP_LIMIT);
    turnArchiveOff();
    setAside.putAll(histories);
    files.folder().removeFragments();
    files.remove(histories);
    parts.callbacks().asRestart(() -> operations.start().asReplica(Optional.empty(), START_LIMIT));
  }

  private synchronized boolean archiveIsOff() {
    return archiveIsOff;
  }

  private synchronized void turnArchiveOff() {
    if (!archiveIsOff) {
      archiveIsOff = true;
      parts.configuration().suspendArchive();
    }
  }

  /** The history files that recovery must not see, by timeline. */
  SortedMap<Integer, String> setAside() {
    return Collections.unmodifiableSortedMap(setAside);
  }

  /** After the promotion, puts those files back in place of their placeholders. */
  void putBack() {
    WalFolder folder = files.folder();
    try {
      for (Map.Entry<Integer, String> each : setAside.entrySet()) {
        folder.writeHistory(each.getKey(), each.getValue());
        folder.queueHistory(each.getKey());
      }
    } catch (IOException e) {
      LOG.warn("could not restore the history file of a skipped timeline: {}", e.toString());
    }
  }

  /** The next configuration has the archive again. */
  synchronized void release() {
    setAside.clear();
    if (archiveIsOff) {
      archiveIsOff = false;
      parts.configuration().resumeArchive();
    }
  }
}
