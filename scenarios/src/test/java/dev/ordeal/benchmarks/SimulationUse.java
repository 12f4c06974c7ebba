package dev.ordeal.benchmarks;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * The speed and memory use of the simulation.
 *
 * @param blocks groups of consecutive runs; during the first ones the JVM still compiles
 * @param bytesPerRun additional bytes in use at the end of one run, including its evidence
 * @param before bytes in use after the first block
 * @param after bytes in use after the last block
 */
record SimulationUse(List<Block> blocks, long bytesPerRun, long before, long after) {
  /** Minimum number of simulated seconds per CPU second. */
  static final double SPEED_LIMIT = 1000;

  /** The number of last blocks that count for the speed, when the JVM has compiled everything. */
  private static final int SETTLED = 4;

  /** Maximum memory of a run in bytes. */
  static final long RUN_MEMORY_LIMIT = 64L << 20;

  /** Maximum growth in bytes that is still attributed to the JVM itself. */
  static final long GROWTH_LIMIT = 1L << 20;

  /**
   * @param wall the duration of the block
   * @param cpu the CPU time of the whole process, including compilation and garbage collection
   */
  record Block(int runs, Duration simulated, Duration wall, Duration cpu) {
    /** Simulated seconds per CPU second. */
    double speed() {
      return (double) simulated.toNanos() / cpu.toNanos();
    }
  }

  SimulationUse {
    blocks = List.copyOf(blocks);
  }

  /** The speed of the last blocks, when the JVM has compiled everything. */
  double speed() {
    List<Block> settled = blocks.subList(Math.max(0, blocks.size() - SETTLED), blocks.size());
    return (double) nanos(settled, Block::simulated) / nanos(settled, Block::cpu);
  }

  private static long nanos(List<Block> blocks, Function<Block, Duration> time) {
    return blocks.stream().map(time).mapToLong(Duration::toNanos).sum();
  }

  /** The bytes that the runs between the two memory readings did not free. */
  long growth() {
    return after - before;
  }

  /** The number of runs between the two memory readings. */
  int runsBetween() {
    return blocks.stream().skip(1).mapToInt(Block::runs).sum();
  }

  boolean isGood() {
    return speed() >= SPEED_LIMIT && bytesPerRun <= RUN_MEMORY_LIMIT && growth() <= GROWTH_LIMIT;
  }
}
