package dev.ordeal.benchmarks;

import dev.ordeal.calibration.TestBench;
import dev.ordeal.language.Scenario;
import dev.ordeal.trials.Simulation;
import dev.ordeal.world.World;
import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Repeatedly runs one scenario in virtual time: three nodes under the reference agent, 100 writes
 * per second, all sensors at their usual intervals, and server crashes and power losses in turn.
 */
final class SimulationRun {
  static final int BLOCKS = 10;
  static final int RUNS = 20;

  private static final String HEADER =
      """
      scenario: how fast virtual time passes
      environment: three-nodes
      workload: { writes: 100/s }
      steps:
      """;
  private static final String FAULTS =
      """
        - after: 10s
          kill: { server: leader }
        - expect: { writes: flowing }
          within: 30s
        - after: 10s
          power-off: leader
        - expect: { leader: another-node }
          within: 20s
        - start: the-powered-off
      """;
  private static final String PROMISES =
      """
      promises:
        leaders-at-once: { at-most: 1 }
      """;

  private SimulationRun() {}

  /**
   * @param world the real world, whose clock measures the duration
   * @param progress called after each block
   */
  static SimulationUse of(World world, Consumer<SimulationUse.Block> progress) {
    Scenario scenario = TestBench.scenario("how-fast.yaml", HEADER + FAULTS.repeat(4) + PROMISES);
    List<SimulationUse.Block> blocks = new ArrayList<>();
    long before = 0;
    long seed = 1;
    for (int block = 0; block < BLOCKS; block++) {
      var begin = world.monotonic();
      Duration used = CpuTime.used();
      long simulated = 0;
      for (int run = 0; run < RUNS; run++) {
        simulated += simulated(Simulation.watch(scenario, seed++, Set.of()));
      }
      blocks.add(
          new SimulationUse.Block(
              RUNS,
              Duration.ofNanos(simulated),
              world.monotonic().since(begin),
              CpuTime.used().minus(used)));
      progress.accept(blocks.getLast());
      before = block == 0 ? usedHeap() : before;
    }
    long after = usedHeap();
    long atTheEnd = Simulation.watch(scenario, seed, Set.of(), SimulationRun::usedHeapWith);
    return new SimulationUse(blocks, atTheEnd - after, before, after);
  }

  private static long simulated(Simulation.Seen seen) {
    return seen.evidence().events().getLast().atNs();
  }

  private static long usedHeapWith(Simulation.Seen seen) {
    long bytes = usedHeap();
    Reference.reachabilityFence(seen);
    return bytes;
  }

  /** The reachable bytes on the heap, after garbage collection. */
  private static long usedHeap() {
    // Objects of ended tasks are freed only by the second collection.
    System.gc();
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }
}
