package dev.ordeal.benchmarks;

import dev.ordeal.calibration.Calibration;
import dev.ordeal.calibration.TestBench;
import dev.ordeal.terminal.SignalHandler;
import dev.ordeal.trials.JavaErrors;
import dev.ordeal.world.RealWorld;
import java.io.PrintWriter;
import java.nio.file.Path;

/** Measures the accuracy and cost of Ordeal itself and prints the results. */
final class Benchmarks {
  private Benchmarks() {}

  /** Whether environments are started, reset and removed within the time limits. */
  static boolean turnover(PrintWriter out) {
    out.printf(
        "%d environments, each reset %d times, and as many spares, each paused for %d s …%n",
        TurnoverRun.ROUNDS, TurnoverRun.RECYCLES, TurnoverRun.FROZEN.toSeconds());
    out.flush();
    var run =
        new TurnoverRun(
            TestBench.plan(TestBench.ENVIRONMENT),
            JavaErrors.ofThisProcess().world(TestBench.SEED));
    try (var _ = SignalHandler.removing(run::close)) {
      Turnover found = run.measure();
      BenchmarkPrinter.print(found, out);
      return found.isGood();
    }
  }

  /** Whether the cost of the reference agent's fast failover is within its limits. */
  static boolean fastFailover(PrintWriter out) {
    String name = FastFailoverCost.ENVIRONMENT;
    try (var bench = TestBench.open(out, name, TestBench.plan(name))) {
      bench.print(
          "idle agents, then %d clients for %d rounds of %d s with fast_failover on and off …"
              .formatted(Throughput.CLIENTS, FastFailoverCost.ROUNDS, Throughput.TIME.toSeconds()));
      FastFailoverCost found = FastFailoverCost.of(bench.environment(), bench.world());
      BenchmarkPrinter.print(found, out);
      return found.isGood();
    }
  }

  /** Whether the speed and memory use of the simulation are within their limits. */
  static boolean simulation(PrintWriter out) {
    out.printf(
        "%d blocks of %d runs, each with three nodes, 100 writes/s, all sensors, four server"
            + " crashes and four power losses …%n",
        SimulationRun.BLOCKS, SimulationRun.RUNS);
    out.flush();
    SimulationUse found =
        SimulationRun.of(RealWorld.of(TestBench.SEED), block -> BenchmarkPrinter.print(block, out));
    BenchmarkPrinter.print(found, out);
    return found.isGood();
  }

  /** Whether memory and sensors of an idle environment stay within their limits. */
  static boolean atRest(TestBench bench, PrintWriter out) {
    bench.print(
        ("idle resource use: %d s with sensors off, %d s with sensors on, then %d restarts of each"
                + " agent …")
            .formatted(AtRestRun.SPAN.toSeconds(), AtRestRun.SPAN.toSeconds(), AtRestRun.STARTS));
    AtRest found = AtRestRun.of(bench.environment(), bench.world());
    BenchmarkPrinter.print(found, out);
    return found.isGood();
  }

  /** Whether the open-loop schedule is kept; the ratio of throughputs is only printed. */
  static boolean throughput(TestBench bench, PrintWriter out) {
    bench.print(
        "throughput: %d clients, %d rounds of %d s with and without Toxiproxy …"
            .formatted(Throughput.CLIENTS, Throughput.ROUNDS, Throughput.TIME.toSeconds()));
    BenchmarkPrinter.print(Throughput.of(bench.environment(), bench.world()), out);
    bench.print(
        "schedule: %d writes/s for %d s, sensors on …"
            .formatted(ScheduleSlip.RATE, ScheduleSlip.TIME.toSeconds()));
    ScheduleSlip slip = ScheduleSlip.of(bench.environment(), bench.world());
    BenchmarkPrinter.print(slip, out);
    return slip.isGood();
  }

  /** Whether every outage of known length was measured within the tolerance. */
  static boolean calibrate(TestBench bench, Path runs, PrintWriter out) {
    Calibration found = bench.calibration(runs);
    BenchmarkPrinter.print(found, out);
    return found.isGood();
  }
}
