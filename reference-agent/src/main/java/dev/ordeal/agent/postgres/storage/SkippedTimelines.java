package dev.ordeal.agent.postgres.storage;

import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.postgres.process.FileFailure;
import java.io.IOException;
import java.util.List;
import java.util.SortedSet;
import java.util.stream.Collectors;

/**
 * Keeps the placeholders: history files without entries, for numbers that other promotions have
 * claimed. PostgreSQL has no other way to skip a number. A promotion takes the first one without a
 * history file, recovery looks no further than that, and a WAL receiver gives up unless its source
 * has a file for every number.
 *
 * <p>A placeholder is right only for a timeline that is neither the newest nor an ancestor of
 * another. PostgreSQL never replaces it, since it fetches no history file that it has already.
 */
public record SkippedTimelines(WalFolder folder) {
  /** Without entries, so that PostgreSQL does not take it for a child of the current timeline. */
  public static final String PLACEHOLDER = "# promoted to by another node, see the key history\n";

  /** A power loss may have emptied the file. A real history has at least one entry. */
  public static boolean isPlaceholder(String history) {
    return TimelineFork.parse(history).isEmpty();
  }

  /**
   * Makes a promotion choose timeline {@code next}, unless there is a history file of that or a
   * higher number. No fsync: nothing may block between the last check of the leader key and the
   * promotion.
   */
  public void reserve(int ownTimeline, int next) {
    try {
      SortedSet<Integer> known = folder.histories();
      fill(ownTimeline, known.isEmpty() ? next : Math.max(next, known.getLast()));
    } catch (IOException e) {
      throw FileFailure.of("write the history file of a skipped timeline", e);
    }
  }

  /**
   * Leaves exactly the right placeholders; the server may be a running standby. Those of a
   * promotion that did not happen are removed.
   */
  public void repair(int ownTimeline) {
    try {
      for (int timeline : folder.histories().reversed()) {
        if (timeline <= ownTimeline || !isPlaceholder(timeline)) {
          break;
        }
        folder.deleteHistory(timeline);
      }
      // Listed again: recovery may have fetched a newer file meanwhile.
      SortedSet<Integer> known = folder.histories();
      if (!known.isEmpty()) {
        fill(ownTimeline, known.getLast());
        restoreAncestors(new TimelineFiles(folder).history(known.getLast()));
      }
    } catch (IOException e) {
      throw FileFailure.of("update the history files of skipped timelines", e);
    }
  }

  /** Replaces the placeholders of the timelines in {@code history} with what PostgreSQL wrote. */
  public void restoreAncestors(List<HistoryLine> history) throws IOException {
    for (int i = 1; i < history.size(); i++) {
      int timeline = history.get(i).timeline();
      if (isPlaceholder(timeline)) {
        folder.writeHistory(
            timeline,
            history.subList(0, i).stream()
                .map(line -> line.timeline() + "\t" + line.at() + "\t" + line.reason() + "\n")
                .collect(Collectors.joining("\n")));
      }
    }
  }

  private boolean isPlaceholder(int timeline) throws IOException {
    return folder.history(timeline).filter(SkippedTimelines::isPlaceholder).isPresent();
  }

  private void fill(int after, int before) throws IOException {
    for (int timeline = after + 1; timeline < before; timeline++) {
      if (!folder.hasHistory(timeline)) {
        folder.writeHistory(timeline, PLACEHOLDER);
      }
    }
  }
}
