package dev.ordeal.simulation.postgres;

import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.postgres.storage.SkippedTimelines;
import dev.ordeal.names.Lsn;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The current timeline and the history of its predecessors.
 *
 * @param history the ends of the timelines before the current one
 */
public record Timelines(int current, List<HistoryLine> history) {
  /** The timeline of a new cluster. */
  static final Timelines FIRST = new Timelines(1, List.of());

  public Timelines {
    history = List.copyOf(history);
  }

  /**
   * The timelines after a promotion to {@code next}.
   *
   * @param end the end of the WAL
   */
  Timelines promotedAt(long end, int next) {
    List<HistoryLine> longer = new ArrayList<>(history);
    longer.add(
        new HistoryLine(
            current,
            new Lsn(end),
            "no recovery target specified",
            Optional.empty(),
            Optional.empty()));
    return new Timelines(next, longer);
  }

  /**
   * Whether WAL that ends at {@code position} of {@code timeline} is a prefix of this server's WAL.
   *
   * @param end the end of this server's WAL
   */
  boolean include(int timeline, long position, long end) {
    if (timeline == current) {
      return position <= end;
    }
    return timeline < current && endOf(timeline).filter(fork -> position <= fork).isPresent();
  }

  /** Whether {@code timeline} is the current one or one of its ancestors. */
  boolean has(int timeline) {
    return timeline == current || endOf(timeline).isPresent();
  }

  /** The end of timeline {@code older}; empty where it is not in the history. */
  Optional<Long> endOf(int older) {
    return history.stream()
        .filter(line -> line.timeline() == older)
        .map(line -> line.at().bytes())
        .findFirst();
  }

  /** The timelines while {@code older} was the current one. */
  Timelines until(int older) {
    return new Timelines(older, history.stream().filter(line -> line.timeline() < older).toList());
  }

  /** The history file of {@code timeline}; a number that was skipped has a placeholder. */
  String historyFile(int timeline) {
    if (timeline != current && endOf(timeline).isEmpty()) {
      return SkippedTimelines.PLACEHOLDER;
    }
    return history.stream()
        .filter(line -> line.timeline() < timeline)
        .map(line -> line.timeline() + "\t" + line.at() + "\t" + line.reason() + "\n")
        .collect(Collectors.joining("\n"));
  }
}
