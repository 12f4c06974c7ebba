package dev.ordeal.cli.commands;

import dev.ordeal.benchmarks.Benchmarks;
import dev.ordeal.benchmarks.MeasurePrinter;
import dev.ordeal.benchmarks.SimulationRun;
import dev.ordeal.benchmarks.SimulationUse;
import dev.ordeal.benchmarks.Turnover;
import dev.ordeal.benchmarks.TurnoverRun;
import dev.ordeal.cli.options.InputErrors;
import dev.ordeal.cli.options.OutputFolder;
import dev.ordeal.cli.output.EngineCheck;
import dev.ordeal.cli.output.ImageCheck;
import dev.ordeal.containers.EngineAbility;
import dev.ordeal.containers.Environments;
import dev.ordeal.containers.ReferenceImage;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.environment.plan.Images;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.SignalHandler;
import dev.ordeal.trials.JavaErrors;
import dev.ordeal.world.RealWorld;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Checks whether this machine can run scenarios and prints the versions used; with an option,
 * measures Ordeal itself instead.
 */
@Command(
    name = "doctor",
    mixinStandardHelpOptions = true,
    description = {
      "Checks whether this machine can run scenarios.",
      "Prints the installed versions, and what the container engine can and cannot do. With an"
          + " option it measures Ordeal itself instead, and ends with 1 if a limit is exceeded."
    })
public final class DoctorCommand implements Callable<Integer> {
  @Option(names = "--calibrate", description = "Error of measured outages whose length is known.")
  private boolean calibrate;

  @Option(
      names = "--at-rest",
      description = {
        "Memory and CPU time of an idle environment and of the sensors; start time of an agent."
      })
  private boolean atRest;

  @Option(
      names = "--throughput",
      description =
          "Writes per second with and without Toxiproxy; delays in the schedule of writes.")
  private boolean throughput;

  @Option(
      names = "--turnover",
      description = {
        "Time to start, reset and remove an environment, and to switch to a spare one."
      })
  private boolean turnover;

  @Option(
      names = "--simulation",
      description = {"Speed and memory of the simulation."})
  private boolean simulation;

  @Option(
      names = "--runs",
      paramLabel = "FOLDER",
      description = "Folder for the evidence of --calibrate (default: ${DEFAULT-VALUE}).")
  private Path runs = Path.of("runs");

  @Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    boolean needsEnvironment = calibrate || atRest || throughput;
    if (Stream.of(needsEnvironment, turnover, simulation).filter(each -> each).count() > 1) {
      throw new CommandLine.ParameterException(
          spec.commandLine(),
          "--simulation and --turnover cannot be combined with other measurements");
    }
    if (turnover) {
      return measureTurnover(out).number();
    }
    if (!needsEnvironment) {
      return (simulation ? measureSimulation(out) : check(out)).number();
    }
    List<String> errors = OutputFolder.problem("--runs", runs).stream().toList();
    if (!errors.isEmpty()) {
      return InputErrors.report(spec.commandLine(), errors);
    }
    return measure(out).number();
  }

  private ExitCode measure(PrintWriter out) {
    boolean good = true;
    try (Benchmarks benchmarks = Benchmarks.open(out)) {
      // First, since the other measurements write data.
      good &= !atRest || benchmarks.atRest();
      good &= !throughput || benchmarks.throughput();
      good &= !calibrate || benchmarks.calibrate(runs);
    }
    return good ? ExitCode.HELD : ExitCode.BROKEN;
  }

  private static ExitCode measureTurnover(PrintWriter out) {
    out.printf(
        "%d environments, each reset %d times, and as many spares, each paused for %d s …%n",
        TurnoverRun.ROUNDS, TurnoverRun.RECYCLES, TurnoverRun.FROZEN.toSeconds());
    out.flush();
    var run = new TurnoverRun(Benchmarks.plan(), JavaErrors.ofThisProcess().world(1));
    try (var _ = SignalHandler.removing(run::close)) {
      Turnover found = run.measure();
      MeasurePrinter.print(found, out);
      return found.isGood() ? ExitCode.HELD : ExitCode.BROKEN;
    }
  }

  private static ExitCode measureSimulation(PrintWriter out) {
    out.printf(
        "%d blocks of %d runs; in each run three nodes, 100 writes/s, all sensors, four server"
            + " crashes and four power losses …%n",
        SimulationRun.BLOCKS, SimulationRun.PLAYS);
    out.flush();
    SimulationUse found =
        SimulationRun.of(RealWorld.of(1), block -> MeasurePrinter.print(block, out));
    MeasurePrinter.print(found, out);
    return found.isGood() ? ExitCode.HELD : ExitCode.BROKEN;
  }

  private static ExitCode check(PrintWriter out) {
    out.println("java        " + Runtime.version());
    out.println("processors  " + Runtime.getRuntime().availableProcessors());
    if (ManagementFactory.getOperatingSystemMXBean()
        instanceof com.sun.management.OperatingSystemMXBean system) {
      out.printf(
          "memory      %d MiB, %d MiB free%n",
          system.getTotalMemorySize() >> 20, system.getFreeMemorySize() >> 20);
    }
    Environments.requireReach();
    ContainerEngine engine = ContainerEngine.connect();
    EngineCheck.printEngine(engine, out);
    boolean ready =
        new ImageCheck(engine::versions, ReferenceImage.isBuiltByRuns(Images.configured()))
            .check(Images.configured(), ContainerEngine.reaperImage(), out);
    if (ready) {
      EngineCheck.printAbilities(EngineAbility.of(engine, Images.configured()), out);
      Environments.tryReach();
    }
    out.println(ready ? "ready" : "not ready: run docker/setup");
    return ready ? ExitCode.HELD : ExitCode.COULD_NOT_RUN;
  }
}
