package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.policy.model.WalComparison;
import dev.ordeal.agent.postgres.connection.ServerAnswer;
import dev.ordeal.agent.postgres.storage.ControlData;
import dev.ordeal.agent.postgres.storage.TimelineFiles;
import dev.ordeal.agent.postgres.storage.TimelineFork;
import dev.ordeal.agent.postgres.storage.WalEnd;
import dev.ordeal.agent.postgres.storage.WrittenTimeline;
import dev.ordeal.names.Lsn;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this member's WAL with the leader's timeline history.
 *
 * <p>After a crash, the control file shows neither the end of a primary's WAL nor the replay
 * position of a standby: the minimum recovery point advances only when a page is written.
 */
public final class Divergence {
  private static final Logger LOG = LoggerFactory.getLogger(Divergence.class);

  /** The control file does not show the end of a crashed primary's WAL. */
  private static final Lsn BEYOND_ANY_FORK = new Lsn(-1);

  private Divergence() {}

  /** Empty if it cannot be found out now. */
  public static Optional<WalComparison> compare(ServerComponents parts, Upstream leader) {
    try {
      Optional<TimelineFork.Here> here =
          parts.postmaster().isAlive() ? ofRunning(parts) : ofStopped(parts);
      if (here.isEmpty()) {
        return Optional.empty();
      }
      TimelineFork.There there = parts.upstream().timelines(leader);
      TimelineFork.Here local = endingAtFork(parts, here.get(), there).orElse(here.get());
      return Optional.of(
          TimelineFork.compare(
              there.timeline() > local.timeline() ? asReplayed(parts, local) : local, there));
    } catch (SQLException | IOException e) {
      LOG.debug("could not compare timelines with {}: {}", leader.name(), e.toString());
      return Optional.empty();
    }
  }

  /**
   * Completes the history files that pg_rewind reads, and refuses a rewind of the stopped server
   * that would keep diverged data.
   */
  public static void prepareRewind(ServerComponents parts, Upstream source) {
    try {
      int timeline =
          parts
              .directory()
              .control()
              .map(ControlData::latestTimeline)
              .orElseThrow(() -> new IOException("the control file cannot be read"));
      TimelineFiles files = parts.directory().timelineFiles();
      TimelineFork.There there = parts.upstream().timelines(source);
      files.skipped().repair(timeline);
      files.skipped().restoreAncestors(there.history());
      if (TimelineFork.misleadsRewind(timeline, files.history(timeline), there)) {
        throw new PortFailure.Refused(
            "pg_rewind cannot find the point of divergence from "
                + source.name()
                + " because the positions in a timeline history do not ascend; this node must be"
                + " reinitialized");
      }
    } catch (SQLException | IOException e) {
      throw new PortFailure.Unavailable(
          "could not compare timelines with " + source.name() + ": " + e.getMessage(), e);
    }
  }

  /**
   * Whether {@code source} no longer has the next WAL that this running replica needs; empty if
   * unknown.
   */
  public static Optional<Boolean> isLeftBehind(ServerComponents parts, Upstream source) {
    try {
      ServerAnswer here = parts.query(LocalQueries.Session.WORK);
      Optional<Lsn> next = here.received();
      return next.isEmpty() || here.timeline().isEmpty()
          ? Optional.empty()
          : Optional.of(!parts.upstream().hasWal(source, here.timeline().get(), next.get()));
    } catch (SQLException e) {
      return Optional.empty();
    }
  }

  /**
   * A crashed primary whose successor has received all its WAL needs no rewind. That is known only
   * if the records since its last checkpoint end exactly at the fork: an earlier end may be a gap.
   */
  private static Optional<TimelineFork.Here> endingAtFork(
      ServerComponents parts, TimelineFork.Here here, TimelineFork.There there) {
    Optional<Lsn> fork =
        there.history().stream()
            .filter(line -> line.timeline() == here.timeline())
            .map(HistoryLine::at)
            .findFirst();
    if (fork.isEmpty() || !here.end().equals(BEYOND_ANY_FORK)) {
      return Optional.empty();
    }
    return parts
        .directory()
        .control()
        .filter(control -> control.timeline() == here.timeline())
        .flatMap(control -> endOfWal(parts, control))
        .filter(end -> end.timeline() == here.timeline() && end.position().equals(fork.get()))
        .map(end ->
            new TimelineFork.Here(
                here.timeline(), here.begin(), end.position(), false, here.written()));
  }

  /**
   * A WAL receiver reports the timeline that it requests, even if the request is refused. A standby
   * that has replayed nothing of it is still at the end of the previous one.
   */
  static TimelineFork.Here asReplayed(ServerComponents parts, TimelineFork.Here here)
      throws IOException {
    if (!parts.postmaster().isAlive() || !here.begin().equals(Optional.of(here.end()))) {
      return here;
    }
    int parent = parts.directory().timelineFiles().history(here.timeline()).getLast().timeline();
    return running(parts, parent, here.end());
  }

  private static Optional<WalEnd.Point> endOfWal(ServerComponents parts, ControlData control) {
    try {
      return parts
          .directory()
          .timelineFiles()
          .folder()
          .newSearch()
          .find(control.timeline(), control.checkpoint(), control.walSizes());
    } catch (IOException e) {
      LOG.debug("could not find the end of the WAL: {}", e.toString());
      return Optional.empty();
    }
  }

  private static Optional<TimelineFork.Here> ofRunning(ServerComponents parts)
      throws SQLException, IOException {
    ServerAnswer here = parts.query(LocalQueries.Session.WORK);
    Optional<Lsn> end = here.replayed().or(here::position);
    if (end.isEmpty() || here.timeline().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(running(parts, here.timeline().get(), end.get()));
  }

  static TimelineFork.Here running(ServerComponents parts, int timeline, Lsn end)
      throws IOException {
    Optional<Lsn> begin = parts.directory().timelineFiles().startOf(timeline);
    return new TimelineFork.Here(timeline, begin, end, false, parts.written().is(timeline));
  }

  private static Optional<TimelineFork.Here> ofStopped(ServerComponents parts) throws IOException {
    Optional<ControlData> control = parts.directory().control();
    if (control.isEmpty()) {
      return Optional.empty();
    }
    Optional<Lsn> begin = parts.directory().timelineFiles().startOf(control.get().latestTimeline());
    return Optional.of(whereItEnded(control.get(), begin, parts.written()));
  }

  /**
   * The end of a stopped server's WAL according to its control file.
   *
   * @param begin where its timeline begins
   */
  private static TimelineFork.Here whereItEnded(
      ControlData data, Optional<Lsn> begin, WrittenTimeline written) throws IOException {
    boolean crashedPrimary = !data.isCleanlyStopped() && !data.wasReplica();
    return new TimelineFork.Here(
        data.latestTimeline(),
        begin,
        crashedPrimary ? BEYOND_ANY_FORK : data.position(),
        data.isShutDown(),
        written.is(data.latestTimeline()));
  }
}
