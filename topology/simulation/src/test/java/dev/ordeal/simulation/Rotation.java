package dev.ordeal.simulation;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Spreads the cases of a long test over several runs of the full tier. Its runner sets {@code
 * ordeal.seed}; without that property, all cases run.
 */
public final class Rotation {
  private Rotation() {}

  /** At most {@code count} of {@code cases}. Consecutive seeds take them in turn. */
  public static <T> List<T> of(List<T> cases, int count) {
    Long seed = Long.getLong("ordeal.seed");
    return seed == null ? cases : of(cases, count, seed);
  }

  static <T> List<T> of(List<T> cases, int count, long seed) {
    int size = cases.size();
    return IntStream.range(0, Math.min(count, size))
        .mapToObj(i -> cases.get((Math.floorMod(seed, size) * count + i) % size))
        .toList();
  }
}
