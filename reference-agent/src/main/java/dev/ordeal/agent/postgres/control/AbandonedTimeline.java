package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.storage.TimelineFiles;
import dev.ordeal.agent.postgres.storage.TimelineFork;
import dev.ordeal.names.Lsn;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a standby off a timeline that is newer than that of its source, such as one that was begun
 * with {@code pg_ctl promote}. Recovery selects the newest timeline in the archive that continues
 * its WAL, and then cannot stream from the source. So the archive stays off until the standby has
 * replayed past the point where that timeline begins, after which recovery ignores it.
 */
public final class AbandonedTimeline {
  private static final Logger LOG = LoggerFactory.getLogger(AbandonedTimeline.class);

  private final ServerComponents parts;
  private final WalArchive archive;
  private Optional<Avoided> avoided = Optional.empty();

  /**
   * @param begins the latest position at which one of the newer timelines begins
   */
  private record Avoided(Upstream source, int sourceTimeline, Lsn begins) {}

  public AbandonedTimeline(ServerComponents parts, WalArchive archive) {
    this.parts = parts;
    this.archive = archive;
  }

  /** Called while the server is stopped. If the source does not answer, nothing is avoided. */
  public void beforeStart(Optional<Upstream> source) {
    release();
    if (source.isEmpty() || !parts.configuration().dynamic().hasArchive()) {
      return;
    }
    try {
      int timeline = parts.upstream().timelines(source.get()).timeline();
      if (parts
          .directory()
          .control()
          .filter(control -> control.latestTimeline() <= timeline)
          .isEmpty()) {
        return;
      }
      Optional<Lsn> begins =
          archivedAfter(timeline).stream()
              .flatMap(file -> TimelineFork.parse(file).stream())
              .map(HistoryLine::at)
              .max(Comparator.naturalOrder());
      if (begins.isPresent()) {
        LOG.warn(
            "starting PostgreSQL without restore_command: the archive has a timeline that is newer"
                + " than timeline {} of {}",
            timeline,
            source.get().name());
        TimelineFiles files = parts.directory().timelineFiles();
        files.remove(files.newerThan(timeline));
        avoid(new Avoided(source.get(), timeline, begins.get()));
      }
    } catch (SQLException | IOException e) {
      LOG.debug("could not compare the archive with {}: {}", source.get().name(), e.toString());
    }
  }

  /** Recovery looks no further than the first number without a history file. */
  private List<String> archivedAfter(int timeline) {
    return Stream.iterate(timeline + 1, next -> next + 1)
        .map(archive::history)
        .takeWhile(Optional::isPresent)
        .map(Optional::orElseThrow)
        .toList();
  }

  private synchronized void avoid(Avoided timeline) {
    avoided = Optional.of(timeline);
    parts.configuration().suspendArchive();
  }

  /** Releases the archive once the standby is safe, or follows another server. */
  public synchronized void follow(Server seen) {
    Server.Wal wal = seen.wal();
    if (seen.isReplica()
        && avoided
            .filter(it ->
                wal.replayed().filter(at -> at.compareTo(it.begins) > 0).isPresent()
                    || wal.timeline().filter(timeline -> timeline > it.sourceTimeline).isPresent()
                    || seen.replication()
                        .upstream()
                        .filter(other -> !other.sameServerAs(it.source))
                        .isPresent())
            .isPresent()) {
      release();
    }
  }

  /** The next configuration has the archive again. */
  public synchronized void release() {
    avoided.ifPresent(_ -> parts.configuration().resumeArchive());
    avoided = Optional.empty();
  }
}
