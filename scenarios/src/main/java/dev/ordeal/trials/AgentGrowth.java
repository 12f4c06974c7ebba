package dev.ordeal.trials;

import dev.ordeal.containers.engine.AgentUse;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToLongFunction;
import org.apache.commons.statistics.descriptive.Median;

/**
 * Detects leaks of agents over the rounds of a soak: compares the medians of the second and the
 * last third of all readings of all nodes. The first third is ignored, because the JVM still
 * compiles then. Medians ignore the low readings of agents that were just restarted.
 *
 * <p>The first busy failover that an agent sees enlarges its memory by up to 30 MiB, once. That
 * much is no leak, unless memory has also grown from the first third to the second.
 *
 * @param what memory, threads or open files
 * @param unit the suffix of a number; empty for counts
 * @param second the median of the second third
 * @param last the median of the last third
 * @param most the highest reading
 */
public record AgentGrowth(
    String what, String unit, double second, double last, double most, boolean isLeak) {
  /** The minimum number of rounds for a result. */
  public static final int LEAST_ROUNDS = 9;

  private static final double MEBIBYTE = 1 << 20;
  private static final int MEMORY_LIMIT = 8;
  private static final int MEMORY_STEP = 30;
  private static final int THREADS_LIMIT = 8;
  private static final int FILES_LIMIT = 16;

  /**
   * The growth of memory, threads and open files; empty if there are too few rounds.
   *
   * @param rounds the use of every agent after each round, in order
   */
  public static List<AgentGrowth> of(List<List<AgentUse>> rounds) {
    if (rounds.size() < LEAST_ROUNDS) {
      return List.of();
    }
    return List.of(
        of(
            "memory",
            " MiB",
            rounds,
            use -> use.use().memoryBytes(),
            MEBIBYTE,
            MEMORY_LIMIT,
            MEMORY_STEP),
        of("threads", "", rounds, AgentUse::threads, 1, THREADS_LIMIT, 0),
        of("open files", "", rounds, AgentUse::openFiles, 1, FILES_LIMIT, 0));
  }

  private static AgentGrowth of(
      String what,
      String unit,
      List<List<AgentUse>> rounds,
      ToLongFunction<AgentUse> reading,
      double divisor,
      double limit,
      double singleStep) {
    int third = rounds.size() / 3;
    Median median = Median.withDefaults();
    double first = median.evaluate(readings(rounds.subList(0, third), reading, divisor));
    double second = median.evaluate(readings(rounds.subList(third, 2 * third), reading, divisor));
    double last =
        median.evaluate(readings(rounds.subList(2 * third, rounds.size()), reading, divisor));
    double most = Arrays.stream(readings(rounds, reading, divisor)).max().orElse(0);
    boolean isLeak = last - second > limit + (second - first > limit ? 0 : singleStep);
    return new AgentGrowth(what, unit, second, last, most, isLeak);
  }

  private static double[] readings(
      List<List<AgentUse>> rounds, ToLongFunction<AgentUse> reading, double divisor) {
    return rounds.stream()
        .flatMap(List::stream)
        .mapToDouble(use -> reading.applyAsLong(use) / divisor)
        .toArray();
  }
}
