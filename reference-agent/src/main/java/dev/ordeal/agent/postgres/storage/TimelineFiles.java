package dev.ordeal.agent.postgres.storage;

import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.postgres.process.FileFailure;
import dev.ordeal.names.Lsn;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Reads the history files of timelines, and removes those that a standby cannot follow. */
public record TimelineFiles(WalFolder folder) {
  public SkippedTimelines skipped() {
    return new SkippedTimelines(folder);
  }

  /** Where the ancestors of {@code timeline} ended; empty without a history file. */
  public List<HistoryLine> history(int timeline) throws IOException {
    return folder.history(timeline).map(TimelineFork::parse).orElse(List.of());
  }

  /** Where {@code timeline} starts; empty without a history file. */
  public Optional<Lsn> startOf(int timeline) throws IOException {
    List<HistoryLine> before = history(timeline);
    return before.isEmpty() ? Optional.empty() : Optional.of(before.getLast().at());
  }

  /**
   * The newer timelines that recovery can find, oldest first: PostgreSQL stops at the first number
   * without a history file. Placeholders are omitted.
   */
  List<Integer> after(int timeline) throws IOException {
    List<Integer> later = new ArrayList<>();
    for (int next = timeline + 1; folder.hasHistory(next); next++) {
      if (!history(next).isEmpty()) {
        later.add(next);
      }
    }
    return later;
  }

  /**
   * Of the timelines {@link #after} this one, those whose history leaves it before {@code
   * position}. A descendant of such a timeline counts too, however late it starts.
   */
  public List<Integer> forkedBefore(int timeline, Lsn position) throws IOException {
    List<Integer> forked = new ArrayList<>();
    for (int later : after(timeline)) {
      if (forksBefore(history(later), timeline, position)) {
        forked.add(later);
      }
    }
    return forked;
  }

  /**
   * The newest history files, as far as WAL that ends at {@code end} does not lead to their
   * timelines: they fork from it earlier, or begin later. Placeholders are omitted.
   */
  public SortedMap<Integer, String> unreached(int ownTimeline, Lsn end) throws IOException {
    SortedMap<Integer, String> files =
        newest(
            ownTimeline,
            file ->
                !includes(file, ownTimeline, end)
                    || TimelineFork.parse(file).getLast().at().compareTo(end) > 0);
    files.values().removeIf(SkippedTimelines::isPlaceholder);
    return files;
  }

  /**
   * The newest history files, as far as they are placeholders, or their timelines forked from
   * {@code ownTimeline} before {@code end}, or from one of its ancestors.
   *
   * @param end end of the consistent WAL on this member
   */
  public SortedMap<Integer, String> forked(int ownTimeline, Lsn end) throws IOException {
    return newest(ownTimeline, file -> !includes(file, ownTimeline, end));
  }

  /** All history files with a higher number. */
  public SortedMap<Integer, String> newerThan(int timeline) throws IOException {
    return newest(timeline, _ -> true);
  }

  /**
   * Removes the {@link #forked} files, and returns whether there was one. The leader sends the
   * history of its timeline again.
   */
  public boolean removeForkedTimelines(int ownTimeline, Lsn end) {
    try {
      SortedMap<Integer, String> forked = forked(ownTimeline, end);
      remove(forked);
      return !forked.isEmpty();
    } catch (IOException e) {
      throw FileFailure.of("remove a timeline history file", e);
    }
  }

  /** Removes files by timeline, after taking from them what placeholders of ancestors lack. */
  public void remove(SortedMap<Integer, String> histories) throws IOException {
    for (var each : histories.reversed().entrySet()) {
      skipped().restoreAncestors(TimelineFork.parse(each.getValue()));
      folder.deleteHistory(each.getKey());
    }
  }

  /**
   * The newest files, as far as all of them match. Removing an older one would hide the timelines
   * above it from recovery, with the commits that this standby has received on them.
   */
  private SortedMap<Integer, String> newest(int ownTimeline, Predicate<String> matches)
      throws IOException {
    SortedMap<Integer, String> files = new TreeMap<>();
    for (int timeline : folder.histories().tailSet(ownTimeline + 1).reversed()) {
      Optional<String> file = folder.history(timeline).filter(matches);
      if (file.isEmpty()) {
        break;
      }
      files.put(timeline, file.get());
    }
    return files;
  }

  private static boolean includes(String history, int ownTimeline, Lsn end) {
    List<HistoryLine> lines = TimelineFork.parse(history);
    return lines.stream().anyMatch(line -> line.timeline() == ownTimeline)
        && !forksBefore(lines, ownTimeline, end);
  }

  private static boolean forksBefore(List<HistoryLine> lines, int timeline, Lsn position) {
    return TimelineFork.forks(lines, timeline).anyMatch(fork -> fork.compareTo(position) < 0);
  }
}
