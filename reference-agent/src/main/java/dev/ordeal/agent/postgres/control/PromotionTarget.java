package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.postgres.connection.ServerAnswer;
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
 */
final class PromotionTarget {
  private static final Logger LOG = LoggerFactory.getLogger(PromotionTarget.class);
  private static final Duration IDLE_REPLAY = Duration.ofSeconds(3);
  private static final Duration STOP_LIMIT = Duration.ofSeconds(10);
  private static final Duration START_LIMIT = Duration.ofDays(1);

  private final ServerOperations operations;
  private final ServerComponents parts;
  private final TimelineFiles files;
  private final SortedMap<Integer, String> setAside = new ConcurrentSkipListMap<>();
  private boolean archiveIsOff;

  PromotionTarget(ServerOperations operations) {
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
      if (!files.unreached(timeline.get(), end.get()).isEmpty()) {
        Optional<ServerAnswer> last = awaitEndOfWal();
        timeline = last.flatMap(ServerAnswer::timeline);
        end = last.flatMap(ServerAnswer::position);
        if (timeline.isPresent() && end.isPresent()) {
          restartWithout(files.unreached(timeline.get(), end.get()));
        }
      }
    } catch (IOException | SQLException e) {
      throw new PortFailure.Unavailable("could not prepare the promotion: " + e.getMessage(), e);
    }
  }

  /** Empty if replay stands still, but the archive may have more WAL. */
  private Optional<ServerAnswer> awaitEndOfWal() throws SQLException {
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
        return Optional.empty();
      }
      conflicts.endIfDue();
      parts.pauseBetweenChecks();
    }
    return Optional.of(parts.query(LocalQueries.Session.WORK));
  }

  private void restartWithout(SortedMap<Integer, String> histories) throws IOException {
    if (histories.isEmpty()) {
      return;
    }
    LOG.info(
        "restarting before the promotion: the WAL does not lead to timeline {}",
        histories.lastKey());
    operations.stop().halt(StopMode.FAST, STOP_LIMIT);
    turnArchiveOff();
    setAside.putAll(histories);
    files.folder().removeFragments();
    files.remove(histories);
    parts.callbacks().asRestart(() -> operations.start().asReplica(Optional.empty(), START_LIMIT));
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
