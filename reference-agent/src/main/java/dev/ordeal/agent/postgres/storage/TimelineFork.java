package dev.ordeal.agent.postgres.storage;

import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.WalComparison;
import dev.ordeal.names.Lsn;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares a member's WAL with its leader's timeline history. Pure. */
public final class TimelineFork {
  private TimelineFork() {}

  /**
   * WAL position of this member.
   *
   * @param begin start of its timeline from the local history file; empty if there is none
   * @param end replayed position of a replica; for a cleanly stopped primary, the start of its last
   *     record, the shutdown checkpoint
   * @param formerPrimary whether {@code end} is the start of the last record instead of its end
   * @param written whether this server has written to that timeline
   */
  public record Here(
      int timeline, Optional<Lsn> begin, Lsn end, boolean formerPrimary, boolean written) {}

  /**
   * Timeline of the leader.
   *
   * @param isPrimary whether it writes to its timeline
   * @param history where the previous timelines ended
   */
  public record There(int timeline, boolean isPrimary, List<HistoryLine> history) {}

  /** Parses a history file: timeline, end position, reason. */
  public static List<HistoryLine> parse(String file) {
    List<HistoryLine> lines = new ArrayList<>();
    file.lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty() && Character.isDigit(line.charAt(0)))
        .forEach(line -> {
          String[] fields = line.split("\\s+", 3);
          if (fields.length >= 2) {
            lines.add(
                new HistoryLine(
                    Integer.parseInt(fields[0]),
                    Lsn.parse(fields[1]),
                    fields.length > 2 ? fields[2] : "",
                    Optional.empty(),
                    Optional.empty()));
          }
        });
    return lines;
  }

  /** Compares the local WAL with the leader's. */
  public static WalComparison compare(Here here, There there) {
    if (!there.isPrimary() && here.timeline() > there.timeline()) {
      // A standby may not have reached this timeline yet.
      return WalComparison.UNKNOWN;
    }
    boolean sameNumber = here.timeline() == there.timeline();
    if (startedElsewhere(here, there.history())) {
      return sameNumber ? WalComparison.DUPLICATE_TIMELINE : WalComparison.DIVERGED;
    }
    if (sameNumber && here.written() && there.isPrimary()) {
      return WalComparison.DUPLICATE_TIMELINE;
    }
    return sameNumber || (here.timeline() < there.timeline() && !hasLeft(here, there.history()))
        ? WalComparison.CONTINUES
        : WalComparison.DIVERGED;
  }

  /** Whether the leader's timeline of the same number started at another position. */
  private static boolean startedElsewhere(Here here, List<HistoryLine> history) {
    Optional<Lsn> leaderStart =
        history.stream()
            .filter(line -> line.timeline() < here.timeline())
            .reduce((_, later) -> later)
            .map(HistoryLine::at);
    return here.begin().isPresent() && leaderStart.isPresent() && !here.begin().equals(leaderStart);
  }

  private static boolean hasLeft(Here here, List<HistoryLine> history) {
    return history.stream().noneMatch(line -> line.timeline() == here.timeline())
        || forks(history, here.timeline()).anyMatch(fork -> isBeyond(here, fork));
  }

  /**
   * Where {@code history} leaves {@code timeline} and each later one. A later position is lower if
   * a standby was promoted before it reached its target timeline; the WAL diverges at the lowest.
   */
  static Stream<Lsn> forks(List<HistoryLine> history, int timeline) {
    long shared = history.stream().filter(line -> line.timeline() <= timeline).count();
    return history.stream().skip(Math.max(0, shared - 1)).map(HistoryLine::at);
  }

  /**
   * Whether the WAL diverges earlier than pg_rewind assumes: it looks only at the end of the last
   * common timeline, and would keep the changes before that.
   *
   * @param timeline the target's, with its {@code history}
   */
  public static boolean misleadsRewind(int timeline, List<HistoryLine> history, There source) {
    int common = 0;
    while (common < Math.min(history.size(), source.history().size())
        && history.get(common).at().equals(source.history().get(common).at())
        && child(history, common, timeline) == child(source.history(), common, source.timeline())) {
      common++;
    }
    List<Lsn> here = history.stream().skip(common).map(HistoryLine::at).toList();
    List<Lsn> there = source.history().stream().skip(common).map(HistoryLine::at).toList();
    Optional<Lsn> assumed =
        Stream.concat(here.stream().limit(1), there.stream().limit(1)).min(Lsn::compareTo);
    return !assumed.equals(Stream.concat(here.stream(), there.stream()).min(Lsn::compareTo));
  }

  /** The timeline that begins at entry {@code index} of the history of {@code timeline}. */
  private static int child(List<HistoryLine> history, int index, int timeline) {
    return index + 1 < history.size() ? history.get(index + 1).timeline() : timeline;
  }

  /**
   * A promotion forks at the end of a record. No record follows a shutdown checkpoint, so a fork
   * after its start is at its end.
   */
  private static boolean isBeyond(Here here, Lsn fork) {
    return here.formerPrimary() ? fork.compareTo(here.end()) <= 0 : here.end().compareTo(fork) > 0;
  }
}
