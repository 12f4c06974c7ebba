package dev.ordeal.agent.postgres.storage;

import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.names.Lsn;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Finds the end of the WAL in a standby's {@code pg_wal}. After a restart PostgreSQL reports no
 * received position until it has replayed all of that WAL, although the primary may have
 * acknowledged commits because this standby had flushed them. Not thread-safe.
 */
public final class WalEnd {
  /** Bounds the time of one search; the next one continues where it stopped. */
  private static final long MOST_BYTES = 256L << 20;

  /**
   * A position between two records.
   *
   * @param previous start of the record before it, if that was read
   */
  public record Point(int timeline, Lsn position, OptionalLong previous) {}

  private final Path folder;
  private final long mostBytes;
  private Optional<Point> reached = Optional.empty();

  /**
   * @param folder {@code pg_wal}
   */
  public WalEnd(Path folder) {
    this(folder, MOST_BYTES);
  }

  WalEnd(Path folder, long mostBytes) {
    this.folder = folder;
    this.mostBytes = mostBytes;
  }

  /**
   * The end of the last complete record that a promotion would replay; empty if it is unknown.
   *
   * @param timeline the one being replayed
   */
  public Optional<Point> find(int timeline, Lsn replayed, WalRecords.Sizes sizes)
      throws IOException {
    Point from =
        reached
            .filter(point -> point.position().compareTo(replayed) >= 0)
            .orElse(new Point(timeline, replayed, OptionalLong.empty()));
    long limit = from.position().bytes() + mostBytes;
    // The timelines that recovery is going to follow, and where each but the last one ends.
    List<Integer> timelines = new ArrayList<>(List.of(from.timeline()));
    List<Lsn> forks = new ArrayList<>();
    var files = new TimelineFiles(new LocalWalFolder(folder));
    List<Integer> later = files.after(from.timeline());
    List<HistoryLine> history = later.isEmpty() ? List.of() : files.history(later.getLast());
    List<HistoryLine> ahead =
        history.stream().dropWhile(line -> line.timeline() != from.timeline()).toList();
    if (!ahead.isEmpty() && ahead.getFirst().at().compareTo(from.position()) >= 0) {
      ahead.forEach(line -> forks.add(line.at()));
      ahead.stream().skip(1).forEach(line -> timelines.add(line.timeline()));
      timelines.add(later.getLast());
    }
    try (var records = new WalRecords(folder, sizes, timelines)) {
      if (!records.canRead(from.position().bytes() - 1)) {
        return Optional.empty();
      }
    }
    Point end = from;
    for (int i = 0; i < timelines.size(); i++) {
      // Only this timeline's own files show whether it has WAL beyond its fork.
      Optional<Point> own = read(end, timelines.subList(i, i + 1), limit, limit, sizes);
      if (own.isEmpty() || (i < forks.size() && own.get().position().compareTo(forks.get(i)) > 0)) {
        // In the second case it depends on the files in the archive which branch is replayed.
        return Optional.empty();
      }
      end = own.get();
      if (i < forks.size()) {
        List<Integer> sources = timelines.subList(i, timelines.size());
        Optional<Point> toFork = read(end, sources, forks.get(i).bytes(), limit, sizes);
        if (toFork.isEmpty()) {
          return Optional.empty();
        }
        end = toFork.get();
        if (!end.position().equals(forks.get(i))) {
          break;
        }
      }
    }
    reached = Optional.of(end);
    return reached.filter(point -> point.position().bytes() < limit);
  }

  /**
   * Reads records of the first of {@code timelines} up to {@code until}; empty if it is unknown
   * whether the first record belongs there.
   */
  private Optional<Point> read(
      Point from, List<Integer> timelines, long until, long limit, WalRecords.Sizes sizes)
      throws IOException {
    Point end = from;
    try (var records = new WalRecords(folder, sizes, timelines)) {
      while (end.position().bytes() < Math.min(until, limit)) {
        Optional<WalRecords.Entry> next = records.after(end.position().bytes());
        if (next.isEmpty()) {
          break;
        }
        WalRecords.Entry entry = next.get();
        if (end.previous().isEmpty()) {
          // A leftover in a recycled segment points back by more than a segment.
          long position = end.position().bytes();
          if (position - entry.previous() > sizes.segment()
              && records.after(entry.previous()).filter(last -> last.end() == position).isEmpty()) {
            return Optional.empty();
          }
        } else if (entry.previous() != end.previous().getAsLong()) {
          break;
        }
        end = new Point(timelines.getFirst(), new Lsn(entry.end()), OptionalLong.of(entry.start()));
      }
    }
    return Optional.of(end);
  }
}
