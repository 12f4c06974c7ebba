package dev.ordeal.calibration;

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
import dev.ordeal.world.World;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.io.PrintWriter;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Locale;

/** A running environment in which Ordeal measures itself or the delays of this machine. */
public final class TestBench implements AutoCloseable {
  public static final String ENVIRONMENT = "three-nodes";
  public static final long SEED = 1;
  private final World world = JavaErrors.ofThisProcess().world(SEED);
  private final PrintWriter out;
  private final ContainerEnvironment environment;
  private final SignalHandler signalHandler;

  private TestBench(PrintWriter out, EnvironmentPlan plan) {
    this.out = out;
    this.environment = new ContainerEnvironment(plan, world);
    this.signalHandler = SignalHandler.removing(environment::close);
  }

  /** Starts the environment; Ctrl-C ends it. */
  public static TestBench open(PrintWriter out) {
    return open(out, ENVIRONMENT, plan(ENVIRONMENT));
  }

  /** The same for another environment. */
  public static TestBench open(PrintWriter out, String name, EnvironmentPlan plan) {
    var bench = new TestBench(out, plan);
    bench.printMachine();
    bench.print("starting the environment " + name + " …");
    try {
      bench.environment.start();
      return bench;
    } catch (RuntimeException failure) {
      bench.close();
      throw failure;
    }
  }

  /** The plan of a shipped environment. */
  public static EnvironmentPlan plan(String name) {
    var problems = new Problems();
    return EnvironmentLibrary.shipped()
        .find(name, new Position(name, 1, 1), problems)
        .orElseThrow(() -> new IllegalStateException(String.valueOf(problems.inOrder())));
  }

  public ContainerEnvironment environment() {
    return environment;
  }

  public World world() {
    return world;
  }

  /** Parses a scenario that a measurement defines. */
  public static Scenario scenario(String file, String text) {
    var problems = new Problems();
    return ScenarioReader.read(file, text, EnvironmentLibrary.shipped(), problems)
        .orElseThrow(() -> new IllegalStateException(String.valueOf(problems.inOrder())));
  }

  /**
   * Measures, in a separate environment, the timing error that a certificate states.
   *
   * @param runs the folder in which the run folder is created
   */
  public static InstrumentError instrumentError(Path runs) {
    try (TestBench bench = open(new PrintWriter(Writer.nullWriter()))) {
      Calibration found = bench.calibration(runs);
      return new InstrumentError(
          bench.world.wallClock(),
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

  /** Measures outages of known length, in a new run folder below {@code runs}. */
  public Calibration calibration(Path runs) {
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

  public void print(String line) {
    out.println(line);
    out.flush();
  }

  @Override
  public void close() {
    environment.close();
    signalHandler.close();
  }
}
