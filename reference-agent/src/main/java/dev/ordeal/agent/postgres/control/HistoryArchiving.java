package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.postgres.storage.SkippedTimelines;
import dev.ordeal.agent.postgres.storage.WalFolder;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets the history files before a primary's own into the archive. Recovery asks for one after
 * another and ends, without an error, on the last timeline before a gap; PostgreSQL archives only
 * the file that it writes itself.
 *
 * <p>Those of the timelines that a promotion skips wait for the archiver, which takes them before
 * any segment (see {@link ServerPromotion}). Earlier ones are added here, the newest first, so that
 * recovery never ends on a placeholder.
 *
 * <p>The archive may have a file already, perhaps the real one in place of a placeholder, and then
 * refuse it forever. Without a {@code restore_command} that shows only in the archive taking
 * another file between two failures.
 *
 * <p>The same holds for the partial segment that a promotion leaves: an abandoned promotion may
 * have archived one with the same name and other bytes after the end of the WAL. Recovery does not
 * read it.
 */
public final class HistoryArchiving {
  private static final Logger LOG = LoggerFactory.getLogger(HistoryArchiving.class);
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** Each follows the archiving of a segment, so that an outage does not explain them all. */
  private static final int MOST_ATTEMPTS = 4;

  /** How many pauses the archiver has for the partial segment, once it has taken the history. */
  private static final int PAUSES_FOR_PARTIAL = 5;

  private final ServerComponents parts;
  private final WalArchive archive;
  private final WalFolder folder;
  private volatile Optional<Term> current = Optional.empty();

  /** A run of the server as a primary. */
  private record Term(long starts, int timeline) {}

  /** The failures of one file, and the last archived segment at the latest of them. */
  private record Attempts(int count, Optional<String> lastSegment) {}

  public HistoryArchiving(ServerComponents parts, WalArchive archive) {
    this.parts = parts;
    this.archive = archive;
    this.folder = parts.directory().timelineFiles().folder();
  }

  /** Begins in the background when {@code seen} has become a primary, and ends with that role. */
  public synchronized void follow(Server seen) {
    Optional<Term> term =
        seen.wal()
            .timeline()
            .filter(timeline -> seen.isPrimary() && timeline > 2)
            .map(timeline -> new Term(parts.state().starts(), timeline));
    if (!term.equals(current)) {
      current = term;
      term.ifPresent(begun -> parts.group().spawn("archive history files", () -> run(begun)));
    }
  }

  private void run(Term term) {
    NavigableMap<Integer, Attempts> open = new TreeMap<>();
    boolean listed = false;
    String lastProblem = "";
    int partialWaits = 0;
    boolean hasPartial = true;
    while (!listed || !open.isEmpty() || hasPartial) {
      // The archiver goes first.
      parts.world().sleep(PAUSE);
      if (!isCurrent(term)) {
        return;
      }
      try {
        if (!listed) {
          list(term.timeline(), open);
          listed = true;
        }
        unblockArchiver(term, open);
        hasPartial = archive.isPartialQueued();
        if (hasPartial
            && !folder.isHistoryQueued(term.timeline())
            && ++partialWaits > PAUSES_FOR_PARTIAL) {
          archive.dequeuePartial();
        }
        closeGaps(term, open);
      } catch (IOException | PortFailure e) {
        if (!e.toString().equals(lastProblem)) {
          lastProblem = e.toString();
          LOG.warn("could not archive the timeline history: {}", e.getMessage());
        }
      }
    }
  }

  private boolean isCurrent(Term term) {
    return current.equals(Optional.of(term)) && parts.postmaster().isAlive();
  }

  private void list(int own, NavigableMap<Integer, Attempts> open) throws IOException {
    new SkippedTimelines(folder).restoreAncestors(parts.directory().timelineFiles().history(own));
    boolean used = archive.isUsed();
    for (int timeline : folder.histories().headSet(own)) {
      if (used) {
        open.put(timeline, new Attempts(0, Optional.empty()));
      } else {
        folder.dequeueHistory(timeline);
      }
    }
  }

  /** A file that the archive refuses holds up all others. */
  private void unblockArchiver(Term term, NavigableMap<Integer, Attempts> open) throws IOException {
    for (int timeline : queued(open)) {
      if (archive.history(timeline).isPresent()) {
        folder.dequeueHistory(timeline);
        open.remove(timeline);
      }
    }
    if (queued(open).isEmpty() || !isCurrent(term)) {
      return;
    }
    if (!archive.addHistory(term.timeline())) {
      // The archive may have that file too.
      if (!isCurrent(term) || !archive.addSegment()) {
        throw new IOException("the archive has not taken the files of timelines " + queued(open));
      }
      if (folder.isHistoryQueued(term.timeline())) {
        open.put(term.timeline(), new Attempts(0, Optional.empty()));
      }
    }
    List<Integer> queued = queued(open);
    for (int timeline : queued) {
      if (archive.addHistory(timeline)) {
        open.remove(timeline);
      }
    }
    folder.dequeueHistory(term.timeline());
    for (int timeline : queued) {
      folder.dequeueHistory(timeline);
    }
  }

  private List<Integer> queued(NavigableMap<Integer, Attempts> open) {
    return open.descendingKeySet().stream().filter(folder::isHistoryQueued).toList();
  }

  private void closeGaps(Term term, NavigableMap<Integer, Attempts> open) {
    if (open.isEmpty() || folder.isHistoryQueued(term.timeline())) {
      return;
    }
    Optional<String> lastSegment = Optional.of(archive.lastSegment());
    for (var each : new TreeMap<>(open).descendingMap().entrySet()) {
      int timeline = each.getKey();
      if (each.getValue().lastSegment().equals(lastSegment) || !isCurrent(term)) {
        continue;
      }
      int count = each.getValue().count() + 1;
      if (archive.history(timeline).isPresent() || archive.addHistory(timeline)) {
        open.remove(timeline);
      } else if (count < MOST_ATTEMPTS) {
        open.put(timeline, new Attempts(count, lastSegment));
      } else {
        LOG.info("assuming that the archive has the history file of timeline {}", timeline);
        open.remove(timeline);
      }
    }
  }
}
