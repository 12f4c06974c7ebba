package dev.ordeal.benchmarks;

import dev.ordeal.containers.ContainerEnvironment;
import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.delays.DelaysFile;
import dev.ordeal.terminal.SignalHandler;
import dev.ordeal.trials.FolderName;
import dev.ordeal.trials.JavaErrors;
import dev.ordeal.world.World;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Locale;

/** Measures the accuracy and cost of Ordeal itself on one environment, and prints the results. */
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
    var benchmarks = new Benchmarks(out, plan());
    benchmarks.printMachine();
    benchmarks.print("starting the environment " + ENVIRONMENT + " …");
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
    var problems = new Problems();
    return EnvironmentLibrary.shipped()
        .find(ENVIRONMENT, new Position(ENVIRONMENT, 1, 1), problems)
        .orElseThrow(() -> new IllegalStateException(String.valueOf(problems.inOrder())));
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
    MeasurePrinter.print(found, out);
    return found.isGood();
  }

  /** Whether the open-loop schedule is kept; the ratio of throughputs is only printed. */
  public boolean throughput() {
    print(
        "throughput: %d clients, %d rounds of %d s with and without Toxiproxy …"
            .formatted(Throughput.CLIENTS, Throughput.ROUNDS, Throughput.TIME.toSeconds()));
    MeasurePrinter.print(Throughput.of(environment, world), out);
    print(
        "schedule: %d writes/s for %d s, sensors on …"
            .formatted(ScheduleSlip.RATE, ScheduleSlip.TIME.toSeconds()));
    ScheduleSlip slip = ScheduleSlip.of(environment, world);
    MeasurePrinter.print(slip, out);
    return slip.isGood();
  }

  /** Whether every outage of known length was measured within the tolerance. */
  public boolean calibrate(Path runs) {
    Path folder = runs.resolve(FolderName.of(world.wallClock(), "calibration"));
    print(
        "calibration: %d outages of %d s at %d writes/s, folder: %s …"
            .formatted(
                CalibrationRun.OUTAGES,
                CalibrationRun.LENGTH.toSeconds(),
                CalibrationRun.RATE,
                folder));
    Calibration found = CalibrationRun.on(environment, SEED, world, folder);
    MeasurePrinter.print(found, out);
    return found.isGood();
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
