package dev.ordeal.benchmarks;

import dev.ordeal.certificate.InstrumentError;
import dev.ordeal.containers.ContainerEnvironment;
import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.delays.DelaysFile;
import dev.ordeal.terminal.SignalHandler;
import dev.ordeal.trials.FolderName;
import dev.ordeal.trials.JavaErrors;
import dev.ordeal.world.RealWorld;
import dev.ordeal.world.World;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.io.PrintWriter;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Locale;

/**
 * Measures the accuracy and cost of Ordeal itself and prints the results. An instance holds the
 * environment that several benchmarks share.
 */
public final class Benchmarks implements AutoCloseable {
  private static final String ENVIRONMENT = "three-nodes";
  private static final long SEED = 1;
  private final World world = JavaErrors.ofThisProcess().world(SEED);
  private final PrintWriter out;
  private final ContainerEnvironment environment;
  private final SignalHandler signalHandler;

  private Benchmarks(PrintWriter out, EnvironmentPlan plan) {
    this.out = out;
    this.environment = new ContainerEnvironment(plan, world);
    this.signalHandler = SignalHandler.removing(environment::close);
  }

  /** Starts the environment; Ctrl-C ends it. */
  public static Benchmarks open(PrintWriter out) {
    return open(out, plan());
  }

  /**
   * @param plan {@link #plan}, possibly with another store
   */
  public static Benchmarks open(PrintWriter out, EnvironmentPlan plan) {
    return open(out, ENVIRONMENT, plan);
  }

  private static Benchmarks open(PrintWriter out, String name, EnvironmentPlan plan) {
    var benchmarks = new Benchmarks(out, plan);
    benchmarks.printMachine();
    benchmarks.print("starting the environment " + name + " …");
    try {
      benchmarks.environment.start();
      return benchmarks;
    } catch (RuntimeException failure) {
      benchmarks.close();
      throw failure;
    }
  }

  /** The plan of the measured environment. */
  public static EnvironmentPlan plan() {
    return plan(ENVIRONMENT);
  }

  private static EnvironmentPlan plan(String name) {
    var problems = new Problems();
    return EnvironmentLibrary.shipped()
        .find(name, new Position(name, 1, 1), problems)
        .orElseThrow(() -> new IllegalStateException(String.valueOf(problems.inOrder())));
  }

  /** Parses a scenario that a benchmark defines. */
  static Scenario scenario(String file, String text) {
    var problems = new Problems();
    return ScenarioReader.read(file, text, EnvironmentLibrary.shipped(), problems)
        .orElseThrow(() -> new IllegalStateException(String.valueOf(problems.inOrder())));
  }

  /** Whether environments are started, reset and removed within the time limits. */
  public static boolean turnover(PrintWriter out) {
    out.printf(
        "%d environments, each reset %d times, and as many spares, each paused for %d s …%n",
        TurnoverRun.ROUNDS, TurnoverRun.RECYCLES, TurnoverRun.FROZEN.toSeconds());
    out.flush();
    var run = new TurnoverRun(plan(), JavaErrors.ofThisProcess().world(SEED));
    try (var _ = SignalHandler.removing(run::close)) {
      Turnover found = run.measure();
      BenchmarkPrinter.print(found, out);
      return found.isGood();
    }
  }

  /** Whether the cost of the reference agent's fast failover is within its limits. */
  public static boolean fastFailover(PrintWriter out) {
    String name = FastFailoverCost.ENVIRONMENT;
    try (Benchmarks benchmarks = open(out, name, plan(name))) {
      benchmarks.print(
          "idle agents, then %d clients for %d rounds of %d s with fast_failover on and off …"
              .formatted(Throughput.CLIENTS, FastFailoverCost.ROUNDS, Throughput.TIME.toSeconds()));
      FastFailoverCost found = FastFailoverCost.of(benchmarks.environment, benchmarks.world);
      BenchmarkPrinter.print(found, out);
      return found.isGood();
    }
  }

  /** Whether the speed and memory use of the simulation are within their limits. */
  public static boolean simulation(PrintWriter out) {
    out.printf(
        "%d blocks of %d runs, each with three nodes, 100 writes/s, all sensors, four server"
            + " crashes and four power losses …%n",
        SimulationRun.BLOCKS, SimulationRun.RUNS);
    out.flush();
    SimulationUse found =
        SimulationRun.of(RealWorld.of(SEED), block -> BenchmarkPrinter.print(block, out));
    BenchmarkPrinter.print(found, out);
    return found.isGood();
  }

  /**
   * Measures, in a separate environment, the timing error that a certificate states.
   *
   * @param runs the folder in which the run folder is created
   */
  public static InstrumentError instrumentError(Path runs) {
    try (Benchmarks benchmarks = open(new PrintWriter(Writer.nullWriter()))) {
      Calibration found = benchmarks.calibration(runs);
      return new InstrumentError(
          benchmarks.world.wallClock(),
          found.rows().size(),
          found.worst().toNanos() / 1e9,
          Calibration.TOLERANCE.toNanos() / 1e9);
    }
  }

  private void printMachine() {
    double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    print(
        String.format(
            Locale.ROOT,
            "%d CPUs, load average %.1f",
            Runtime.getRuntime().availableProcessors(),
            load));
  }

  /** Whether memory and sensors of an idle environment stay within their limits. */
  public boolean atRest() {
    print(
        ("idle resource use: %d s with sensors off, %d s with sensors on, then %d restarts of each"
                + " agent …")
            .formatted(AtRestRun.SPAN.toSeconds(), AtRestRun.SPAN.toSeconds(), AtRestRun.STARTS));
    AtRest found = AtRestRun.of(environment, world);
    BenchmarkPrinter.print(found, out);
    return found.isGood();
  }

  /** Whether the open-loop schedule is kept; the ratio of throughputs is only printed. */
  public boolean throughput() {
    print(
        "throughput: %d clients, %d rounds of %d s with and without Toxiproxy …"
            .formatted(Throughput.CLIENTS, Throughput.ROUNDS, Throughput.TIME.toSeconds()));
    BenchmarkPrinter.print(Throughput.of(environment, world), out);
    print(
        "schedule: %d writes/s for %d s, sensors on …"
            .formatted(ScheduleSlip.RATE, ScheduleSlip.TIME.toSeconds()));
    ScheduleSlip slip = ScheduleSlip.of(environment, world);
    BenchmarkPrinter.print(slip, out);
    return slip.isGood();
  }

  /** Whether every outage of known length was measured within the tolerance. */
  public boolean calibrate(Path runs) {
    Calibration found = calibration(runs);
    BenchmarkPrinter.print(found, out);
    return found.isGood();
  }

  private Calibration calibration(Path runs) {
    Path folder = runs.resolve(FolderName.of(world.wallClock(), "calibration"));
    print(
        "calibration: %d outages of %d s at %d writes/s, folder: %s …"
            .formatted(
                CalibrationRun.OUTAGES,
                CalibrationRun.LENGTH.toSeconds(),
                CalibrationRun.RATE,
                folder));
    return CalibrationRun.on(environment, SEED, world, folder);
  }

  /**
   * Measures the delays of the simulation on this machine.
   *
   * @param logs a folder for the logs of the measurement
   */
  public DelaysFile delays(Delays before, Path logs) {
    print("measuring delays; this takes a few minutes …");
    String machine =
        String.format(
            Locale.ROOT,
            "%d CPUs, %s, load average %.1f; all containers on one machine, data in memory",
            Runtime.getRuntime().availableProcessors(),
            System.getProperty("os.arch"),
            ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    return DelayMeasurement.of(environment, world, before, machine, logs);
  }

  private void print(String line) {
    out.println(line);
    out.flush();
  }

  @Override
  public void close() {
    environment.close();
    signalHandler.close();
  }
}
