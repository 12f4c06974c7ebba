package dev.ordeal.agent.postgres.storage;

import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.postgres.process.FileFailure;
import dev.ordeal.names.Lsn;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads and changes the history files of timelines. */
public record TimelineFiles(WalFolder folder) {
  /** The history file of a number that is only reserved. */
  public static final String RESERVED = "# promoted to by another node, see the key history\n";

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
   * without a history file. Numbers that are only reserved are omitted.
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
   * Makes a promotion choose timeline {@code next} by reserving the numbers in between. The history
   * files have no entries, so PostgreSQL treats none of them as a child of the current timeline.
   */
  public void reserveTimelines(int ownTimeline, int next) {
    for (int taken = ownTimeline + 1; taken < next; taken++) {
      try {
        if (!folder.hasHistory(taken)) {
          // No fsync: nothing may block between the last check of the leader key and the promotion.
          folder.writeHistory(taken, RESERVED);
        }
      } catch (IOException e) {
        throw FileFailure.of("write the history file of timeline " + taken, e);
      }
    }
  }

  /** Whether {@link #removeReservedTimelines} has anything to remove. */
  public boolean hasReservedTimelines(int ownTimeline) {
    try {
      return isObsolete(newest(ownTimeline), ownTimeline, TimelineFiles::isReservation);
    } catch (IOException e) {
      throw FileFailure.of("read a timeline history file", e);
    }
  }

  /**
   * Removes the files of {@link #reserveTimelines} beyond {@code ownTimeline} after a promotion
   * that did not happen: a replica does not fetch a history file that it already has. Recovery must
   * have no source: a newer history that it fetches meanwhile would lie beyond a gap.
   */
  public void removeReservedTimelines(int ownTimeline) {
    remove(ownTimeline, TimelineFiles::isReservation);
  }

  /**
   * As {@link #removeReservedTimelines}, and removes the histories of timelines that forked from
   * {@code ownTimeline} before {@code end}, or from one of its ancestors. A starting replica
   * selects the newest known timeline and refuses to start if its own WAL is past the fork. The
   * leader sends the history of its timeline again.
   *
   * @param end end of the consistent WAL on this member
   */
  public void removeForkedTimelines(int ownTimeline, Lsn end) {
    remove(ownTimeline, file -> !includes(file, ownTimeline, end));
  }

  /** A power loss may have emptied the file. A real history has at least one entry. */
  private static boolean isReservation(String history) {
    return TimelineFork.parse(history).isEmpty();
  }

  /**
   * Removes only the newest files. A gap would hide the timelines above it from recovery, with the
   * commits that this standby has received on them.
   */
  private void remove(int ownTimeline, Predicate<String> obsolete) {
    try {
      for (int last = newest(ownTimeline); isObsolete(last, ownTimeline, obsolete); last--) {
        folder.deleteHistory(last);
      }
    } catch (IOException e) {
      throw FileFailure.of("remove a timeline history file", e);
    }
  }

  private boolean isObsolete(int timeline, int ownTimeline, Predicate<String> obsolete)
      throws IOException {
    return timeline > ownTimeline && folder.history(timeline).filter(obsolete).isPresent();
  }

  private int newest(int ownTimeline) {
    int newest = ownTimeline;
    while (folder.hasHistory(newest + 1)) {
      newest++;
    }
    return newest;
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
