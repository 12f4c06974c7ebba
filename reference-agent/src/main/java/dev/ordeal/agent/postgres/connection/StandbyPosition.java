package dev.ordeal.agent.postgres.connection;

import dev.ordeal.agent.postgres.storage.TimelineFiles;
import dev.ordeal.agent.postgres.storage.WalEnd;
import dev.ordeal.agent.postgres.storage.WalFolder;
import dev.ordeal.names.Lsn;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines the timeline and the end of a standby's WAL, which its status query does not always
 * report:
 *
 * <ul>
 *   <li>The control file has the replayed timeline only after the next restart point.
 *   <li>The received timeline is visible only while streaming. And it may not be the standby's own:
 *       a server that has replayed past a fork still streams the new timeline if it found the
 *       history in an archive. It then makes no progress, and a promotion ends in PANIC.
 *   <li>After a restart there is no received position until all local WAL is replayed.
 * </ul>
 *
 * What cannot be determined stays unknown, and such a standby neither votes nor is a candidate.
 */
public final class StandbyPosition {
  private static final Logger LOG = LoggerFactory.getLogger(StandbyPosition.class);

  /** Queries the timeline that the server is replaying; that needs a new connection. */
  public interface ReplayedTimeline {
    int query() throws SQLException;
  }

  private final TimelineFiles files;
  private final ReplayedTimeline replayedTimeline;

  // All of these describe the server that was started at this time.
  private String started = "";
  private int replaying;
  private Optional<Lsn> queriedAt = Optional.empty();
  private Optional<Integer> received = Optional.empty();
  private WalFolder.Search walEnd;
  private String lastProblem = "";

  public StandbyPosition(TimelineFiles files, ReplayedTimeline replayedTimeline) {
    this.files = files;
    this.replayedTimeline = replayedTimeline;
    this.walEnd = files.folder().newSearch();
  }

  /** Completes the status of a standby; returns one that has a timeline unchanged. */
  public synchronized ServerAnswer complete(ServerAnswer answer) {
    Optional<Lsn> replayed = answer.replayed();
    if (replayed.isEmpty() || answer.timeline().isPresent()) {
      return answer;
    }
    if (!answer.instance().startTime().equals(started)) {
      started = answer.instance().startTime();
      replaying = 0;
      queriedAt = Optional.empty();
      received = Optional.empty();
      walEnd = files.folder().newSearch();
    }
    replaying = Math.max(replaying, answer.recordedTimeline());
    received = answer.receivedTimeline().or(() -> received);
    try {
      return complete(answer, replayed.get());
    } catch (IOException | SQLException e) {
      if (!e.toString().equals(lastProblem)) {
        lastProblem = e.toString();
        LOG.warn("could not determine the WAL position of this standby: {}", lastProblem);
      }
      return answer.withWal(Optional.empty(), Optional.empty());
    }
  }

  private ServerAnswer complete(ServerAnswer answer, Lsn replayed)
      throws IOException, SQLException {
    List<Integer> passed = files.forkedBefore(replaying, replayed);
    if (!passed.isEmpty() && !queriedAt.equals(Optional.of(replayed))) {
      replaying = replayedTimeline.query();
      queriedAt = Optional.of(replayed);
      passed = files.forkedBefore(replaying, replayed);
    }
    if (followsOneOf(passed, answer)) {
      return answer.withWal(Optional.of(replaying), Optional.empty()).notStreaming();
    }
    int timeline = Math.max(replaying, received.orElse(0));
    if (answer.received().isPresent()) {
      return answer.withWal(Optional.of(timeline), answer.received());
    }
    ServerAnswer.Recovery recovery = answer.recovery().orElseThrow();
    if (recovery.replay().waitsForWal()) {
      return answer.withWal(Optional.of(timeline), Optional.of(replayed));
    }
    Optional<WalEnd.Point> end = walEnd.find(replaying, replayed, recovery.sizes().orElseThrow());
    return answer.withWal(
        Optional.of(end.map(WalEnd.Point::timeline).orElse(replaying)),
        end.map(WalEnd.Point::position));
  }

  /** Whether recovery tries to continue on a timeline whose fork it has passed. */
  private boolean followsOneOf(List<Integer> passed, ServerAnswer answer) throws IOException {
    if (passed.isEmpty() || answer.receivedTimeline().equals(Optional.of(replaying))) {
      return false;
    }
    return received.filter(passed::contains).isPresent() || files.folder().hasSegmentOf(passed);
  }
}
