package dev.ordeal.benchmarks;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * The speed and memory use of the simulation.
 *
 * @param blocks groups of consecutive plays; during the first ones the JVM still compiles
 * @param played additional bytes in use at the end of one play, including its evidence
 * @param before bytes in use after the first block
 * @param after bytes in use after the last block
 */
public record SimulationUse(List<Block> blocks, long played, long before, long after) {
  /** Minimum number of simulated seconds per second of one core. */
  public static final double SPEED_LIMIT = 1000;

  /** The number of last blocks that count for the speed, when the JVM has compiled everything. */
  private static final int SETTLED = 4;

  /** Maximum memory of a play in bytes. */
  public static final long PLAY_LIMIT = 64L << 20;

  /** Maximum growth in bytes that is still attributed to the JVM itself. */
  public static final long GROWTH_LIMIT = 1L << 20;

  /**
   * @param wall the duration of the block
   * @param processor the processor time of the whole process, including compilation and garbage
   *     collection
   */
  public record Block(int plays, Duration simulated, Duration wall, Duration processor) {
    /** Simulated seconds per second; a play uses one core. */
    public double speed() {
      return (double) simulated.toNanos() / wall.toNanos();
    }
  }

  public SimulationUse {
    blocks = List.copyOf(blocks);
  }

  /** The speed of the last blocks, when the JVM has compiled everything. */
  public double speed() {
    List<Block> settled = blocks.subList(Math.max(0, blocks.size() - SETTLED), blocks.size());
    return (double) nanos(settled, Block::simulated) / nanos(settled, Block::wall);
  }

  private static long nanos(List<Block> blocks, Function<Block, Duration> time) {
    return blocks.stream().map(time).mapToLong(Duration::toNanos).sum();
  }

  /** The bytes that the plays between the two memory readings did not free. */
  public long growth() {
    return after - before;
  }

  /** The number of plays between the two memory readings. */
  public int playsBetween() {
    return blocks.stream().skip(1).mapToInt(Block::plays).sum();
  }

  public boolean isGood() {
    return speed() >= SPEED_LIMIT && played <= PLAY_LIMIT && growth() <= GROWTH_LIMIT;
  }
}
