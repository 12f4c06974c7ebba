package dev.ordeal.pages.run;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.Stream;

/**
 * Keeps as many events or log lines as fit into a page: those closest to the turning points of the
 * run, and the logs of the harness last. Its memory does not grow with their number.
 */
final class NearestEntries {
  /** What an entry takes up in the page beside its text. */
  private static final int OVERHEAD = 40;

  private static final Comparator<Ranked> NEAREST_FIRST =
      Comparator.comparing(Ranked::isOfHarness)
          .thenComparingDouble(Ranked::distance)
          .thenComparingLong(Ranked::number);

  private record Ranked(TimelineEntry entry, boolean isOfHarness, double distance, long number) {}

  private final double[] turningPoints;
  private final PriorityQueue<Ranked> kept = new PriorityQueue<>(NEAREST_FIRST.reversed());
  private long room;
  private long added;

  /**
   * @param turningPoints in seconds since the start of the run
   * @param characters the room in the page
   */
  NearestEntries(List<Double> turningPoints, int characters) {
    this.turningPoints = turningPoints.stream().mapToDouble(at -> at).sorted().toArray();
    room = characters;
  }

  void add(TimelineEntry entry) {
    kept.add(
        new Ranked(
            entry,
            entry.logged() && LogLines.OF_THE_HARNESS.contains(entry.source()),
            distance(entry.at()),
            added++));
    room -= size(entry);
    while (room < 0) {
      room += size(kept.remove().entry());
    }
  }

  /** In the order in which they were added. */
  Stream<TimelineEntry> kept() {
    return kept.stream().sorted(Comparator.comparingLong(Ranked::number)).map(Ranked::entry);
  }

  long omitted() {
    return added - kept.size();
  }

  private static int size(TimelineEntry entry) {
    return entry.text().length() + OVERHEAD;
  }

  private double distance(double at) {
    if (turningPoints.length == 0) {
      return at;
    }
    int found = Arrays.binarySearch(turningPoints, at);
    int next = found >= 0 ? found : -found - 1;
    double after = next < turningPoints.length ? turningPoints[next] - at : Double.MAX_VALUE;
    double before = next > 0 ? at - turningPoints[next - 1] : Double.MAX_VALUE;
    return Math.min(after, before);
  }
}
