package dev.ordeal.benchmarks;

import dev.ordeal.calibration.TestBench;
import dev.ordeal.cli.options.InputErrors;
import dev.ordeal.cli.options.RunsOption;
import dev.ordeal.cli.options.StoreOption;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.trials.StoreChoice;
import dev.ordeal.yaml.Problems;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command line of {@code scenarios/benchmarks/measure}. */
@Command(
    name = "scenarios/benchmarks/measure",
    description = "Benchmarks Ordeal itself. The exit code is 1 if a limit is exceeded.",
    exitCodeOnExecutionException = 4)
public final class BenchmarkCommand implements Callable<Integer> {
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

  @Spec CommandSpec spec;

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new BenchmarkCommand()).execute(arguments));
  }

  @Override
  public Integer call() {
    boolean sharesEnvironment = calibrate || atRest || throughput;
    if (Stream.of(sharesEnvironment, turnover, simulation, fastFailover).filter(on -> on).count()
        != 1) {
      throw new ParameterException(
          spec.commandLine(),
          "choose one benchmark; only --at-rest, --throughput and --calibrate can be combined");
    }
    if (store.text().isPresent() && !sharesEnvironment) {
      throw new ParameterException(
          spec.commandLine(), "--store needs one of --at-rest, --throughput and --calibrate");
    }
    return (isWithinLimits(spec.commandLine().getOut()) ? ExitCode.HELD : ExitCode.BROKEN).number();
  }

  private boolean isWithinLimits(PrintWriter out) {
    if (turnover) {
      return Benchmarks.turnover(out);
    }
    if (simulation) {
      return Benchmarks.simulation(out);
    }
    if (fastFailover) {
      return Benchmarks.fastFailover(out);
    }
    try (var bench = TestBench.open(out, TestBench.ENVIRONMENT, plan())) {
      // First, since the other measurements write data.
      boolean good = !atRest || Benchmarks.atRest(bench, out);
      good &= !throughput || Benchmarks.throughput(bench, out);
      good &= !calibrate || Benchmarks.calibrate(bench, runs.path(), out);
      return good;
    }
  }

  private EnvironmentPlan plan() {
    List<String> errors = new ArrayList<>();
    runs.check(errors);
    var problems = new Problems();
    EnvironmentPlan usual = TestBench.plan(TestBench.ENVIRONMENT);
    Optional<EnvironmentPlan> plan =
        store.text().isEmpty()
            ? Optional.of(usual)
            : StoreChoice.read(store.text().get(), problems)
                .flatMap(choice -> choice.of(usual, problems));
    InputErrors.addAll(problems, errors);
    if (!errors.isEmpty()) {
      throw new ParameterException(spec.commandLine(), String.join("\n", errors));
    }
    return plan.orElseThrow();
  }
}
