package dev.ordeal.environment.running;

import dev.ordeal.environment.running.Probes.Rows;
import dev.ordeal.evidence.Range;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Summarizes the rows of one writer, in containers and in simulation. */
public final class RowSummary {
  private RowSummary() {}

  /**
   * Summarizes {@code numbers}.
   *
   * @param numbers in the order in which the rows were inserted
   */
  public static Rows of(List<Long> numbers) {
    return isStrictlyAscending(numbers)
        ? new Rows(ranges(numbers), List.of(), true)
        : ofUnordered(numbers);
  }

  private static boolean isStrictlyAscending(List<Long> numbers) {
    long before = Long.MIN_VALUE;
    for (long number : numbers) {
      if (number <= before) {
        return false;
      }
      before = number;
    }
    return true;
  }

  private static Rows ofUnordered(List<Long> numbers) {
    TreeSet<Long> present = new TreeSet<>();
    TreeSet<Long> twice = new TreeSet<>();
    boolean inOrder = true;
    long before = Long.MIN_VALUE;
    for (long number : numbers) {
      if (!present.add(number)) {
        twice.add(number);
      }
      inOrder &= number >= before;
      before = number;
    }
    return new Rows(ranges(present), List.copyOf(twice), inOrder);
  }

  /** The contiguous ranges of ascending numbers. */
  private static List<Range> ranges(Iterable<Long> numbers) {
    List<Range> ranges = new ArrayList<>();
    long from = 0;
    long to = -1;
    boolean any = false;
    for (long number : numbers) {
      if (any && to + 1 != number) {
        ranges.add(new Range(from, to));
      }
      from = any && to + 1 == number ? from : number;
      to = number;
      any = true;
    }
    if (any) {
      ranges.add(new Range(from, to));
    }
    return List.copyOf(ranges);
  }
}
