package dev.ordeal.evidence;

import java.util.List;

/** A range of integers from {@code from} to {@code to}, both included. */
public record Range(long from, long to) {
  public Range {
    if (from > to) {
      throw new IllegalArgumentException("empty range " + from + ".." + to);
    }
  }

  public boolean contains(long number) {
    return from <= number && number <= to;
  }

  /**
   * @param ranges ascending, and without overlaps
   */
  public static boolean anyContains(List<Range> ranges, long number) {
    int count = Views.countUpTo(ranges, Range::from, number);
    return count > 0 && ranges.get(count - 1).contains(number);
  }
}
