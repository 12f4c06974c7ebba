package dev.ordeal.cli.commands;

import dev.ordeal.benchmarks.Benchmarks;
import dev.ordeal.cli.options.InputErrors;
import dev.ordeal.cli.options.RunsOption;
import dev.ordeal.cli.options.StoreOption;
import dev.ordeal.cli.output.EngineCheck;
import dev.ordeal.cli.output.ImageCheck;
import dev.ordeal.containers.EngineAbility;
import dev.ordeal.containers.Environments;
import dev.ordeal.containers.ReferenceImage;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.Images;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.trials.StoreChoice;
import dev.ordeal.yaml.Problems;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Checks whether this machine can run scenarios and prints the versions used; with an option,
 * measures Ordeal itself instead.
 */
@Command(
    name = "doctor",
    description = {
      "Checks whether this machine can run scenarios.",
      "Prints the installed versions, and what the container engine can and cannot do. The options"
          + " benchmark Ordeal itself instead; the exit code is then 1 if a limit is exceeded."
    })
public final class DoctorCommand extends Subcommand {
  @Option(
      names = "--calibrate",
      description = "Measures the timing error, using outages of known length.")
  private boolean calibrate;

  @Option(
      names = "--at-rest",
      description = {
        "Measures the memory and CPU use of an idle environment and of the sensors, and the"
            + " startup time of an agent."
      })
  private boolean atRest;

  @Option(
      names = "--throughput",
      description =
          "Measures writes per second with and without Toxiproxy, and how late scheduled writes"
              + " are sent.")
  private boolean throughput;

  @Option(
      names = "--turnover",
      description = {
        "Measures the time to start, reset and remove an environment, and to switch to a spare one."
      })
  private boolean turnover;

  @Option(
      names = "--simulation",
      description = {"Measures the speed and memory use of the simulation."})
  private boolean simulation;

  @Option(
      names = "--fast-failover",
      description =
          "Measures what the reference agent's fast_failover costs in throughput and CPU use.")
  private boolean fastFailover;

  @Mixin private RunsOption runs = new RunsOption();

  @Mixin private StoreOption store = new StoreOption();

  @Override
  ExitCode run() {
    PrintWriter out = out();
    boolean needsEnvironment = calibrate || atRest || throughput;
    long benchmarks =
        Stream.of(needsEnvironment, turnover, simulation, fastFailover)
            .filter(each -> each)
            .count();
    if (benchmarks > 1) {
      throw new CommandLine.ParameterException(
          spec.commandLine(),
          "--fast-failover, --simulation and --turnover cannot be combined with other benchmarks;"
              + " run them separately");
    }
    if (store.text().isPresent() && !needsEnvironment) {
      throw new CommandLine.ParameterException(
          spec.commandLine(), "--store needs one of --at-rest, --throughput and --calibrate");
    }
    if (benchmarks == 0) {
      return check(out);
    }
    return benchmark(out) ? ExitCode.HELD : ExitCode.BROKEN;
  }

  /** Whether the results are within their limits. */
  private boolean benchmark(PrintWriter out) {
    if (turnover) {
      return Benchmarks.turnover(out);
    }
    if (simulation) {
      return Benchmarks.simulation(out);
    }
    return fastFailover ? Benchmarks.fastFailover(out) : measure(out);
  }

  private boolean measure(PrintWriter out) {
    runs.check(errors);
    var problems = new Problems();
    Optional<EnvironmentPlan> plan =
        store.text().isEmpty()
            ? Optional.of(Benchmarks.plan())
            : StoreChoice.read(store.text().get(), problems)
                .flatMap(choice -> choice.of(Benchmarks.plan(), problems));
    InputErrors.addAll(problems, errors);
    requireValidInput();
    boolean good = true;
    try (Benchmarks benchmarks = Benchmarks.open(out, plan.orElseThrow())) {
      // First, since the other measurements write data.
      good &= !atRest || benchmarks.atRest();
      good &= !throughput || benchmarks.throughput();
      good &= !calibrate || benchmarks.calibrate(runs.path());
    }
    return good;
  }

  private static ExitCode check(PrintWriter out) {
    out.println("java        " + Runtime.version());
    out.println("CPUs        " + Runtime.getRuntime().availableProcessors());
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
