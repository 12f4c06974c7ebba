package dev.ordeal.explore;

import java.util.OptionalLong;
import java.util.stream.LongStream;

/** The seeds of one shard, from {@code first} up to but not including {@code next}. */
public record SeedRange(long first, long next, int shard, int shards) {
  public SeedRange {
    if (shard < 1 || shard > shards) {
      throw new IllegalArgumentException("there is no shard " + shard + "/" + shards);
    }
  }

  /**
   * @param shard such as {@code 2/8}
   */
  static SeedRange of(long first, long next, String shard) {
    int slash = shard.indexOf('/');
    return new SeedRange(
        first,
        next,
        Integer.parseInt(shard.substring(0, slash)),
        Integer.parseInt(shard.substring(slash + 1)));
  }

  /** The lowest seed that both have. */
  OptionalLong firstSharedWith(SeedRange other) {
    long from = Math.max(first, other.first);
    long end = Math.min(next, other.next);
    // The remainders in the other shard repeat after as many steps as it has shards.
    return LongStream.iterate(
            from + Math.floorMod(shard - 1 - from, shards),
            seed -> seed < end,
            seed -> seed + shards)
        .limit(other.shards)
        .filter(seed -> Math.floorMod(seed, other.shards) == other.shard - 1)
        .findFirst();
  }

  boolean contains(SeedRange other) {
    return shard == other.shard
        && shards == other.shards
        && first <= other.first
        && other.next <= next;
  }
}
