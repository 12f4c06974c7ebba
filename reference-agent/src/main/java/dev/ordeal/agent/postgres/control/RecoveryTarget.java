package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.policy.model.WalComparison;
import dev.ordeal.agent.postgres.connection.ServerAnswer;
import dev.ordeal.agent.postgres.process.FileFailure;
import dev.ordeal.agent.postgres.storage.TimelineFiles;
import dev.ordeal.agent.postgres.storage.TimelineFork;
import dev.ordeal.names.Lsn;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out that a standby waits for an abandoned timeline. Recovery aims at a timeline as soon as
 * it has the history file, and then accepts only descendants of it. If that timeline's primary
 * fails before it has sent any WAL, the standby never follows the next one, although its WAL has
 * not diverged. Only a restart selects the newest timeline again.
 *
 * <p>PostgreSQL does not report its target, so it is inferred from the history files and from a
 * replay that stands still.
 */
public final class RecoveryTarget {
  private static final Logger LOG = LoggerFactory.getLogger(RecoveryTarget.class);

  /** With a slow {@code restore_command}, recovery is never seen to wait between two attempts. */
  private static final int CALLS_WITHOUT_WAIT = 10;

  private final ServerComponents parts;
  private final TimelineFiles files;

  /** The server has aimed at this timeline or a later one, so a restart for it would not help. */
  private volatile int newestAtStart;

  /** Where the previous call found the replay, if the standby was not streaming. */
  private volatile Optional<Lsn> idleAt = Optional.empty();

  /** How many calls in a row have found it there again. */
  private volatile int idleCalls;

  public RecoveryTarget(ServerComponents parts) {
    this.parts = parts;
    this.files = parts.directory().timelineFiles();
  }

  /** Called while the server is stopped. */
  public void beforeStart() {
    try {
      newestAtStart = newest();
    } catch (IOException e) {
      throw FileFailure.of("list the timeline history files", e);
    }
  }

  /** Whether a restart, and nothing less, lets the running standby follow {@code leader}. */
  public boolean isAbandoned(Upstream leader) {
    try {
      int newest = newest();
      List<Integer> abandoned = newest > newestAtStart ? abandonedBy(newest) : List.of();
      if (abandoned.isEmpty() || !parts.postmaster().isAlive()) {
        return false;
      }
      Optional<TimelineFork.Here> here = waitingFor(abandoned);
      if (here.isEmpty()) {
        return false;
      }
      TimelineFork.There there = parts.upstream().timelines(leader);
      return there.timeline() == newest
          && TimelineFork.compare(here.get(), there) == WalComparison.CONTINUES;
    } catch (SQLException | IOException e) {
      LOG.debug("could not compare the recovery target with {}: {}", leader.name(), e.toString());
      return false;
    }
  }

  /** The newest timeline whose history file is no placeholder. */
  private int newest() throws IOException {
    for (int timeline : files.folder().histories().reversed()) {
      if (!files.history(timeline).isEmpty()) {
        return timeline;
      }
    }
    return 1;
  }

  /** The earlier timelines that are neither its ancestors nor placeholders. */
  private List<Integer> abandonedBy(int timeline) throws IOException {
    List<Integer> abandoned = new ArrayList<>();
    for (int earlier : files.folder().histories().headSet(timeline)) {
      if (!descends(timeline, earlier) && !files.history(earlier).isEmpty()) {
        abandoned.add(earlier);
      }
    }
    return abandoned;
  }

  /** Where the replay stands, if it waits for one of {@code timelines}. */
  private Optional<TimelineFork.Here> waitingFor(List<Integer> timelines)
      throws SQLException, IOException {
    ServerAnswer answer = parts.query(LocalQueries.Session.WORK);
    Optional<Lsn> idle = answer.replayed().filter(_ -> !answer.streaming());
    boolean waits = answer.recovery().filter(standby -> standby.replay().waitsForWal()).isPresent();
    int calls =
        idle.isPresent() && idle.equals(idleAt) && !answer.replayPaused() ? idleCalls + 1 : 0;
    idleAt = idle;
    idleCalls = calls;
    if (calls < (waits ? 1 : CALLS_WITHOUT_WAIT) || answer.timeline().isEmpty()) {
      return Optional.empty();
    }
    TimelineFork.Here here =
        Divergence.asReplayed(
            parts, Divergence.running(parts, answer.timeline().get(), idle.orElseThrow()));
    for (int timeline : timelines) {
      if (descends(timeline, here.timeline())) {
        return Optional.of(here);
      }
    }
    return Optional.empty();
  }

  private boolean descends(int timeline, int ancestor) throws IOException {
    return files.history(timeline).stream()
        .map(HistoryLine::timeline)
        .anyMatch(it -> it == ancestor);
  }
}
