package dev.ordeal.live.audit;

import dev.ordeal.names.Lsn;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The WAL files that recovery needs to reach a segment, with segments of 16 MB.
 *
 * @param history the history file of that segment's timeline
 */
record WalChain(String history, String lastSegment) {
  private static final int SEGMENT_BITS = 24;
  private static final int SEGMENTS_IN_LOG = 256;

  /** From the first promotion on, or from an earlier archived segment. */
  List<String> missingIn(Collection<String> archived) {
    // The segment in which a timeline ends is read from its successor.
    NavigableMap<Long, Integer> timelineBefore = new TreeMap<>();
    history
        .lines()
        .filter(line -> line.matches("\\d+\t.*"))
        .map(line -> line.split("\t", 3))
        .forEach(fields ->
            timelineBefore.putIfAbsent(
                Lsn.parse(fields[1]).bytes() >>> SEGMENT_BITS, Integer.valueOf(fields[0])));
    int timeline = Integer.parseInt(lastSegment, 0, 8, 16);
    long last = number(lastSegment);
    long first =
        Stream.concat(
                timelineBefore.keySet().stream(),
                archived.stream()
                    .filter(name -> name.matches("[0-9A-F]{24}"))
                    .map(WalChain::number))
            .reduce(last, Math::min);
    Set<String> needed = new TreeSet<>();
    if (timeline > 1) {
      needed.add("%08X.history".formatted(timeline));
    }
    for (long segment = first; segment <= last; segment++) {
      var end = timelineBefore.higherEntry(segment);
      needed.add(
          "%08X%08X%08X"
              .formatted(
                  end == null ? timeline : end.getValue(),
                  segment / SEGMENTS_IN_LOG,
                  segment % SEGMENTS_IN_LOG));
    }
    archived.forEach(needed::remove);
    return List.copyOf(needed);
  }

  private static long number(String segment) {
    return Long.parseLong(segment, 8, 16, 16) * SEGMENTS_IN_LOG
        + Long.parseLong(segment, 16, 24, 16);
  }
}
