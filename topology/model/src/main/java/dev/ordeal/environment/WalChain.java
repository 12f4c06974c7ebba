package dev.ordeal.environment;

import dev.ordeal.names.Lsn;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Computes which WAL segments and history files an archive needs so that a backup from before all
 * promotions can be recovered up to a given segment of 16 MB. Recovery asks for one history file
 * after another, follows the last one before the first that is missing, and ends without an error
 * where that timeline ends.
 *
 * @param history the primary's history file of that segment's timeline
 */
public record WalChain(String history, String lastSegment) {
  private static final int SEGMENT_BITS = 24;
  private static final int SEGMENTS_IN_LOG = 256;

  private record End(int timeline, Lsn at) {
    long segment() {
      return at.bytes() >>> SEGMENT_BITS;
    }
  }

  public static String historyName(int timeline) {
    return "%08X.history".formatted(timeline);
  }

  public static String segmentName(int timeline, long number) {
    return "%08X%08X%08X".formatted(timeline, number / SEGMENTS_IN_LOG, number % SEGMENTS_IN_LOG);
  }

  /** The timeline in the name of a segment or a history file. */
  public static int timelineOf(String name) {
    return Integer.parseInt(name, 0, 8, 16);
  }

  public int timeline() {
    return timelineOf(lastSegment);
  }

  /** The history files, also of timelines that are no ancestors, and the {@link #segments}. */
  public List<String> missingIn(Collection<String> archived) {
    return Stream.concat(
            IntStream.rangeClosed(2, timeline()).mapToObj(WalChain::historyName),
            segments(archived).stream())
        .filter(name -> !archived.contains(name))
        .toList();
  }

  /** In the order of replay, from the first promotion or an earlier archived segment on. */
  public List<String> segments(Collection<String> archived) {
    List<End> ends = ends(history);
    long last = number(lastSegment);
    long first =
        Stream.concat(
                ends.stream().map(End::segment),
                archived.stream()
                    .filter(name -> name.matches("[0-9A-F]{24}"))
                    .map(WalChain::number))
            .reduce(last, Math::min);
    return LongStream.rangeClosed(first, last)
        .mapToObj(segment -> segmentName(newestBegunBy(segment, ends), segment))
        .toList();
  }

  /**
   * Why recovery takes another path although no file is missing.
   *
   * @param archivedHistory the archive's copy of {@link #history}
   */
  public Optional<String> detour(Collection<String> archived, String archivedHistory) {
    int newest = timeline();
    while (archived.contains(historyName(newest + 1))) {
      newest++;
    }
    if (newest > timeline()) {
      return Optional.of(
          "A restore follows timeline " + newest + ", but the primary is on " + timeline());
    }
    return ends(archivedHistory).equals(ends(history))
        ? Optional.empty()
        : Optional.of("The archived " + historyName(newest) + " differs from the primary's");
  }

  private int newestBegunBy(long segment, List<End> ends) {
    int timeline = timeline();
    for (End before : ends.reversed()) {
      if (before.segment() <= segment) {
        break;
      }
      timeline = before.timeline();
    }
    return timeline;
  }

  private static List<End> ends(String history) {
    return history
        .lines()
        .filter(line -> line.matches("\\d+\t\\p{XDigit}+/\\p{XDigit}+(\t.*)?"))
        .map(line -> line.split("\t", 3))
        .map(fields -> new End(Integer.parseInt(fields[0]), Lsn.parse(fields[1])))
        .toList();
  }

  /** The position of a segment in the WAL, in segments. */
  public static long number(String segment) {
    return Long.parseLong(segment, 8, 16, 16) * SEGMENTS_IN_LOG
        + Long.parseLong(segment, 16, 24, 16);
  }
}
